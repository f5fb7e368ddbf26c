import assert from 'node:assert/strict';
import { mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { call, never, newPause, newPem, newStore, startProxy, until } from './fixtures.mjs';

const missing = () => ({ status: 404, headers: { 'stator-context': 'AQ' } });
const reads = (store, count) => Array.from({ length: count }, (_, i) => call(store, 'get', `id-${i}`));
const certificateOf = (pem) => String(pem).slice(String(pem).indexOf('-----BEGIN CERTIFICATE'));

/** Stops the clock of deadlines, so that a busy machine ends no call. Attempts still time out. */
function stopDeadlines(t) {
  let now = 0;
  t.mock.method(performance, 'now', () => now);
  return (millis) => (now += millis);
}

function newDirectory(t) {
  const directory = mkdtempSync(join(tmpdir(), 'stator-'));
  t.after(() => rmSync(directory, { recursive: true }));
  return directory;
}

test('a burst shares 32 connections', async (t) => {
  const proxy = await startProxy(t);
  proxy.answer = missing;

  await Promise.all(reads(newStore(proxy.options), 1000));

  assert.ok(proxy.connections <= 32, `${proxy.connections} connections`);
  assert.equal(proxy.requests.length, 1000);
});

test('the wait for a connection takes nothing from the time of an attempt', async (t) => {
  const pass = stopDeadlines(t);
  const proxy = await startProxy(t);
  const { paused, resume } = newPause();
  proxy.answer = () => paused.then(missing);
  const burst = reads(newStore({ ...proxy.options, timeout: 40_000 }), 40);
  await until(() => proxy.requests.length >= 32);

  pass(20_000);
  resume();
  await Promise.all(burst);

  assert.equal(proxy.connections, 32);
  assert.equal(proxy.requests.at(-1).headers['stator-timeout'], '10000ms');
});

test('a burst moves from a silent endpoint to the others', async (t) => {
  stopDeadlines(t);
  const [silent, healthy] = [await startProxy(t), await startProxy(t)];
  silent.answer = never;
  healthy.answer = missing;
  const endpoints = [silent.options.endpoints, healthy.options.endpoints];

  await Promise.all(reads(newStore({ ...silent.options, endpoints, timeout: 16_000 }), 500));

  assert.ok(silent.requests.length <= 64, `${silent.requests.length} requests have waited for the silent endpoint`);
});

test('a timeout discards the idle connections of its endpoint', async (t) => {
  stopDeadlines(t);
  const proxy = await startProxy(t);
  proxy.answer = missing;
  const store = newStore({ ...proxy.options, timeout: 8000 });
  await Promise.all(reads(store, 8));
  const dead = new Set(proxy.requests.splice(0).map(({ socket }) => socket));
  proxy.answer = ({ socket }) => (dead.has(socket) ? never() : missing());

  for (let i = 0; i < 8; i++) await call(store, 'get', 'id');

  assert.ok(proxy.requests.filter(({ socket }) => dead.has(socket)).length <= 1);
});

test('one request at a time probes an endpoint that has failed', async (t) => {
  const proxy = await startProxy(t);
  const store = newStore(proxy.options);
  const { paused, resume } = newPause();
  proxy.answer = () => (proxy.requests.length === 1 ? undefined : paused.then(missing));
  const probe = call(store, 'get', 'id');
  await until(() => proxy.requests.length === 2);
  const connections = proxy.connections;

  const others = reads(store, 20);
  await newStore().check(); // takes longer than a connection to the proxy

  assert.equal(proxy.connections, connections);
  resume();
  await Promise.all([probe, ...others]);
});

test('while the store is down one call probes it and the others fail, until the first result', async (t) => {
  const proxy = await startProxy(t);
  const store = newStore(proxy.options);
  proxy.answer = () => undefined;
  await assert.rejects(store.get('id'), /GET failed/);
  const { paused, resume } = newPause();
  proxy.answer = () => paused.then(missing);

  const [probe, ...others] = reads(store, 100);
  const probed = probe.catch(() => store.get('id')); // a busy machine may end the probe's handshake
  await Promise.all(others.map((other) => assert.rejects(other, /the store is down/)));
  resume();
  await probed;

  await Promise.all(reads(store, 100));
});

test('a caFile is followed when its link is swapped, and kept while it is unusable', async (t) => {
  const pass = stopDeadlines(t);
  const proxy = await startProxy(t);
  proxy.answer = missing;
  const caFile = join(newDirectory(t), 'ca.crt');
  let version = 0;
  function mount(content) {
    const target = `${caFile}.${version++}`;
    if (content !== undefined) writeFileSync(target, content);
    symlinkSync(target, `${caFile}.new`);
    renameSync(`${caFile}.new`, caFile);
    pass(2000);
  }
  const nextPem = newPem();
  const [old, next] = [proxy.options.ca, nextPem].map(certificateOf);
  mount(old);
  const store = newStore({ endpoints: proxy.options.endpoints, ca: undefined, caFile });

  for (const unusable of [undefined, '', next.slice(0, 99), next + old.slice(0, 3), next + old.slice(0, -9)]) {
    mount(unusable);
    proxy.server.closeAllConnections();
    assert.equal(await store.get('id'), null);
  }
  mount(Buffer.from(`\ufeff---\n${next}---\n`, 'utf16le')); // as PowerShell saves the output of openssl s_client
  await assert.rejects(store.get('id'), /self.signed certificate/);
  proxy.server.setSecureContext({ key: nextPem, cert: nextPem });

  await until(() => store.get('id').then(() => true, () => false));
});

test('a caFile that is unusable at the start is refused', (t) => {
  const caFile = join(newDirectory(t), 'ca.crt');

  assert.throws(() => newStore({ caFile }), /either ca or caFile/);
  assert.throws(() => newStore({ ca: undefined, caFile }), /cannot use the caFile .*ca.crt: ENOENT/);
  assert.throws(() => newStore({ ca: undefined, caFile: newPem() }), /caFile must be a path/);
  writeFileSync(caFile, 'milk');
  assert.throws(() => newStore({ ca: undefined, caFile }), /no certificate/);
});
