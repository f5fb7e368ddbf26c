// Changes a shopping cart and prints it: node cart.mjs KEY [add|remove ITEM | clear]. See docs/develop/APPLICATIONS.md.
import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

// Sends one attempt. It reads the CA's file, which changes when the store gets a new CA.
async function attempt(method, key, headers, body) {
  const url = `${process.env.STORE_URL}/v1/keys?key=${encodeURIComponent(key)}`;
  const options = {
    method, ca: await readFile(process.env.STORE_CA), signal: AbortSignal.timeout(6000),
    headers: { ...headers, 'Stator-Deadline': Date.now() + 6000 }, // The store drops an attempt that arrives later.
  };
  const answer = await new Promise((resolve, reject) => request(url, options, resolve).on('error', reject).end(body));
  return { status: answer.statusCode, headers: answer.headers, text: await text(answer) };
}

// Sends the same request again and again for up to 20 s. Only the deadline changes.
async function send(method, key, results, headers, body) {
  for (const end = performance.now() + 20_000; ; ) {
    const answer = await attempt(method, key, headers, body)
      .catch((error) => ({ status: 0, headers: {}, text: error }));
    if (results.includes(answer.status) && answer.headers['stator-context']) return answer; // A node has answered.
    const pause = 1000 * (Number(answer.headers['retry-after']) || 1);
    if (![0, 429, 500, 502, 503, 504].includes(answer.status) || performance.now() + pause > end) {
      throw new Error(`${method} ${key} is not confirmed: ${answer.status} ${answer.text}`);
    }
    await sleep(pause);
  }
}

// The write ID makes all attempts one write. With Stator-Retry, a late attempt deletes no later value.
const write = (method, key, headers, body) =>
  send(method, key, [204], { ...headers, 'Stator-Write-Id': randomUUID(), 'Stator-Retry': 'true' }, body);

const [key, verb, item] = process.argv.slice(2);
if (key && item && ['add', 'remove'].includes(verb)) {
  const headers = { 'Content-Type': 'application/json', 'Stator-Ttl': '30d', 'Stator-Ttl-Scope': 'object' };
  await write('PATCH', key, headers, JSON.stringify({ [item]: verb === 'add' ? 1 : null })); // It renews all items.
} else if (key && verb === 'clear' && !item) {
  await write('DELETE', key);
} else if (!key || verb) {
  throw new Error('usage: cart.mjs KEY [add|remove ITEM | clear]');
}
const cart = await send('GET', key, [200, 404]);
console.log(cart.status === 200 ? cart.text : '{}');
