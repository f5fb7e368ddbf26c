import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { test } from 'node:test';
import { StatorStore } from 'stator-express-session';
import { call, never, newStore, startProxy } from './fixtures.mjs';

const session = () => ({ cookie: {}, user: 'ada' });

test('CommonJS gets the same class', () => {
  assert.equal(createRequire(import.meta.url)('stator-express-session').StatorStore, StatorStore);
});

test('wrong options are refused at once', () => {
  assert.throws(() => new StatorStore(), /endpoints must name a store/);
  for (const endpoints of ['http://127.0.0.1:1', 'https://', '127.0.0.1:port', 'https://ada:secret@127.0.0.1']) {
    assert.throws(() => newStore({ endpoints }), /an endpoint must have the form/);
  }
  assert.throws(() => newStore({ ca: 'ca.crt' }), /ca must be a certificate/);
  assert.throws(() => newStore({ timeout: '5s' }), /timeout must be milliseconds/);
  assert.throws(() => newStore({ maxIdle: 0 }), /maxIdle must be milliseconds/);
  assert.throws(() => newStore({ ttl: 60 }), /no option ttl/);
});

test('a store with LastWriteWins fails the check and each save with a clear error', async () => {
  const { LAST_WRITE_WINS_NODES: endpoints, LAST_WRITE_WINS_CA: ca } = process.env;
  const store = newStore({ endpoints, ca: readFileSync(ca) });

  await assert.rejects(store.check(), /sessions need a store with conflictResolution: Siblings/);
  await assert.rejects(call(store, 'set', 'id', session()), /sessions need a store with conflictResolution: Siblings/);
  await newStore().check();
});

test('a certificate of another CA is refused', async (t) => {
  const proxy = await startProxy(t);

  await assert.rejects(newStore({ endpoints: proxy.options.endpoints }).check(), /self.signed certificate/);

  assert.deepEqual(proxy.requests, []);
});

test('a write whose response is lost is repeated at another endpoint under its write ID', async (t) => {
  const proxies = [await startProxy(t), await startProxy(t)];
  const store = newStore({ ...proxies[0].options, endpoints: proxies.map(({ options }) => options.endpoints) });
  const attempts = { PATCH: [], DELETE: [] };
  for (const proxy of proxies) {
    proxy.answer = async ({ method, headers, body }, forward) => {
      const response = await forward();
      const write = { id: headers['stator-write-id'], context: headers['stator-context'], body };
      return attempts[method]?.push({ proxy, write }) === 1 ? undefined : response;
    };
  }

  await call(store, 'set', 'id', session());
  await call(store, 'destroy', 'id');

  for (const [first, second] of Object.values(attempts)) {
    assert.ok(first.write.id);
    assert.deepEqual(second.write, first.write);
  }
  assert.notEqual(attempts.PATCH[0].proxy, attempts.PATCH[1].proxy);
  assert.ok(attempts.DELETE[0].write.context);
  assert.equal(await call(store, 'get', 'id'), null);
});

test('a silent endpoint is given up, and then avoided', async (t) => {
  t.mock.method(performance, 'now', () => 0); // so a busy machine neither ends a call nor the avoidance
  const [silent, healthy] = [await startProxy(t), await startProxy(t)];
  silent.answer = never;
  healthy.answer = () => ({ status: 404, headers: { 'stator-context': 'AQ' } });
  const endpoints = `${silent.options.endpoints}, ${healthy.options.endpoints}`;
  const store = newStore({ ...silent.options, endpoints, timeout: 8000 });

  for (let i = 0; i < 6; i++) assert.equal(await call(store, 'get', 'id'), null);

  assert.ok(silent.requests.length <= 2, `${silent.requests.length} requests have waited for the silent endpoint`);
});

test('a call ends at its timeout', async (t) => {
  const proxy = await startProxy(t);
  proxy.answer = never;

  const result = call(newStore({ ...proxy.options, timeout: 1000 }), 'get', 'id');

  await assert.rejects(result, /GET failed, last at https:\/\/127.0.0.1:\d+: no response within \d+ ms$/);
});

for (const status of [200, 204, 302, 404, 502]) {
  test(`a ${status} that no node gave is an error`, async (t) => {
    const proxy = await startProxy(t);
    const store = newStore(proxy.options);
    const foreign = { status, headers: { 'retry-after': '3600' }, body: '{}' };
    const error = { message: new RegExp(`something other than a node answered, with ${status}`) };

    proxy.answer = ({ method }, forward) => (method === 'GET' ? forward() : foreign);
    await assert.rejects(call(store, 'set', 'id', session()), error);
    await assert.rejects(call(store, 'destroy', 'id'), error);
    proxy.answer = () => foreign;
    await assert.rejects(call(store, 'get', 'id'), error);
    await assert.rejects(store.check(), error);
  });
}

test('a gateway gets its path and headers, and its refusal is not repeated', async (t) => {
  const proxy = await startProxy(t);
  proxy.answer = () => ({ status: 401 });
  const options = { endpoints: `${proxy.options.endpoints}/cart/`, headers: { Authorization: 'Bearer old' } };

  await assert.rejects(newStore({ ...proxy.options, ...options }).check(), /refused.*401/);

  const requests = proxy.requests.map(({ url, headers }) => [url, headers.authorization]);
  assert.deepEqual(requests, [['/cart/v1/store', 'Bearer old']]);
});
