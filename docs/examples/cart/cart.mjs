// Changes a shopping cart and prints its items: node cart.mjs KEY add|remove ITEM. See docs/APPLICATIONS.md.
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import https from 'node:https'; // Unlike fetch, it takes a certificate authority as an option.
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const ca = readFileSync(process.env.STORE_CA);

// Sends a request up to five times. All attempts have the same headers and the same body.
async function send(method, key, headers, body) {
  const url = `${process.env.STORE_URL.replace(/\/$/, '')}/v1/keys?key=${encodeURIComponent(key)}`;
  for (let attempt = 1; ; attempt++) {
    const answer = await new Promise((resolve, reject) => {
      https.request(url, { method, headers, ca, signal: AbortSignal.timeout(10_000) }, resolve)
        .on('error', reject).end(body);
    }).then(async (got) => ({ status: got.statusCode, headers: got.headers, body: await text(got) }))
      .catch((error) => ({ status: 0, headers: {}, body: error.message }));
    const context = answer.headers['stator-context']; // A gateway's own page has none.
    if (context && (method === 'GET' ? [200, 300, 404] : [204]).includes(answer.status)) return { ...answer, context };
    const pause = Number(answer.headers['retry-after']) || 1;
    if (attempt === 5 || pause > 10 || ![0, 429, 502, 503, 504].includes(answer.status)) {
      throw new Error(`${method} ${key} is not confirmed: ${answer.status} ${answer.body}`);
    }
    await sleep(pause * 1000);
  }
}

// Returns the merged cart and its context. A cart maps line ids to items, and a removed line has the item "".
async function read(key) {
  const { status, context, body } = await send('GET', key);
  let versions = [];
  if (status === 200) versions = [body];
  if (status === 300) { // Concurrent writes have left several versions.
    versions = JSON.parse(body).siblings.map((sibling) => Buffer.from(sibling.value, 'base64').toString());
  }
  const cart = {};
  for (const [line, item] of versions.flatMap((version) => Object.entries(JSON.parse(version)))) {
    if (cart[line] !== '') cart[line] = item; // A line that one version has removed stays removed.
  }
  return { cart, context };
}

const [key, verb, item] = process.argv.slice(2);
if (!item || !['add', 'remove'].includes(verb)) throw new Error('usage: cart.mjs KEY add|remove ITEM');
const { cart, context } = await read(key);
if (verb === 'add') cart[randomUUID()] = item;
else for (const line in cart) if (cart[line] === item) cart[line] = '';
// The context names the versions that this write replaces. The write id makes its attempts one write.
const headers = { 'Content-Type': 'application/json', 'Stator-Context': context, 'Stator-Write-Id': randomUUID() };
await send('PUT', key, headers, JSON.stringify(cart));
console.log(Object.values(cart).filter(Boolean).sort().join(', '));
