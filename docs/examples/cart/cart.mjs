// Changes a shopping cart and prints it: node cart.mjs KEY [add|remove ITEM]. See docs/APPLICATIONS.md.
// Node.js trusts the store's CA if the variable NODE_EXTRA_CA_CERTS names its file.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

// Sends a request up to five times. All attempts have the same headers and the same body.
async function send(method, key, results, request) {
  const url = `${process.env.STORE_URL}/v1/keys?key=${encodeURIComponent(key)}`;
  for (let attempt = 1; ; attempt++) {
    const answer = await fetch(url, { method, redirect: 'manual', signal: AbortSignal.timeout(10_000), ...request })
      .catch((error) => ({ status: 0, text: () => error.cause ?? error }));
    if (results.includes(answer.status) && answer.headers.has('Stator-Context')) return answer; // A node has answered.
    if (attempt === 5 || ![0, 429, 502, 503, 504].includes(answer.status)) {
      throw new Error(`${method} ${key} is not confirmed: ${answer.status} ${await answer.text()}`);
    }
    await sleep(1000);
  }
}

const [key, verb, item] = process.argv.slice(2);
if (!key || (verb && !(item && ['add', 'remove'].includes(verb)))) {
  throw new Error('usage: cart.mjs KEY [add|remove ITEM]');
}
if (verb) {
  const headers = {
    'Content-Type': 'application/merge-patch+json', 'Stator-Write-Id': randomUUID(),
    'Stator-Ttl': '30d', 'Stator-Ttl-Scope': 'object', // The TTL renews all items.
  };
  await send('PATCH', key, [204], { headers, body: JSON.stringify({ [item]: verb === 'add' ? 1 : null }) });
}
const cart = await send('GET', key, [200, 404]);
console.log(cart.ok ? await cart.text() : '{}');
