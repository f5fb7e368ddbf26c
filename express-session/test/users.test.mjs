import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { askNode, call, keyOf, newStore, startBrowser, startProxy, stopClock } from './fixtures.mjs';

const MINUTE = 60_000;
const userOf = ({ user }) => user;
const sessionOf = (user, maxAge = 30 * MINUTE) => ({ cookie: { maxAge }, user });
const usersIn = async (store) => (await store.all()).map(userOf).sort();

function newIndexedStore(options) {
  const prefix = `${randomUUID()}/`;
  const store = newStore({ prefix, userOf, ...options });
  return { store, prefix, indexOf: (user) => keyOf(`${prefix}user:`, user) };
}

async function fieldsOf(key) {
  const { status, body } = await askNode('GET', `/v1/keys?key=${encodeURIComponent(key)}`);
  return status === 404 ? [] : Object.keys(JSON.parse(body));
}

async function fill(key) {
  const fields = Object.fromEntries(Array.from({ length: 1000 }, (_, i) => [`${'0'.repeat(64)}/${i}`, true]));
  const headers = { 'Content-Type': 'application/json', 'Stator-Ttl': '1h' };
  assert.equal((await askNode('PATCH', `/v1/keys/${key}`, headers, JSON.stringify(fields))).status, 204);
}

test('a user logs out everywhere else, also against a slow request', async (t) => {
  const { store } = newIndexedStore({ userOf: (session) => session.passport?.user });
  const browsers = [];
  for (const user of ['ada', 'ada', 'ada', 'bob']) {
    browsers.push(await startBrowser(t, { store }));
    await browsers.at(-1)((request) => call(request, 'login', user));
  }
  const slow = await browsers[1].slowly();

  const ended = await browsers[0]((request) => store.destroyAllOf('ada', { except: request.sessionID }));
  await slow(({ session }) => void (session.late = 1));

  assert.equal(ended, 2);
  const users = await Promise.all(browsers.map((visit) => visit(({ session }) => session.passport?.user)));
  assert.deepEqual(users, ['ada', null, null, 'bob']);
});

test('a session belongs to its latest user', async () => {
  const { store } = newIndexedStore();
  const session = sessionOf('ada');
  await store.set('id', session);

  await store.set('id', Object.assign(session, { user: 'bob' }));

  assert.deepEqual([await store.destroyAllOf('ada'), await call(store, 'destroyAllOf', 'bob')], [0, 1]);
});

test('a request from before the login renews the index of the user', async (t) => {
  const pass = stopClock(t);
  const { store, indexOf } = newIndexedStore();
  await store.set('id', sessionOf(undefined));
  const [socket, slow, login] = [await store.get('id'), await store.get('id'), await store.get('id')];
  await store.set('id', Object.assign(login, { user: 'ada' }));

  await store.touch('id', Object.assign(slow, { cookie: { ...slow.cookie, originalMaxAge: 90 * MINUTE } }));
  assert.equal((await fieldsOf(indexOf('ada'))).length, 2);
  pass(170 * MINUTE);
  await store.touch('id', socket);

  assert.equal((await fieldsOf(indexOf('ada'))).length, 3);
});

test('a number, its digits and a value with that JSON are the same user', async () => {
  const { store } = newIndexedStore();
  const id = { toJSON: () => '0' };
  for (const [i, user] of [0, '0', id, null].entries()) await store.set(`id-${i}`, sessionOf(user));

  assert.equal(await store.destroyAllOf(id), 3);
});

test('wrong uses of userOf and destroyAllOf are clear errors', async () => {
  const { store } = newIndexedStore({ userOf: (session) => session.user.id });

  assert.throws(() => newStore({ userOf: 'user' }), /userOf must be a function/);
  await assert.rejects(newStore().destroyAllOf('ada'), /needs the option userOf/);
  await assert.rejects(store.destroyAllOf(undefined), /needs a user/);
  await assert.rejects(store.destroyAllOf({ id: 1 }), /must be a string or a finite number/);
  await assert.rejects(store.destroyAllOf('ada', 'id'), /must have the form/);
  await assert.rejects(store.destroyAllOf('ada', { exept: 'id' }), /must have the form/);
  await assert.rejects(store.set('id', sessionOf(undefined)), /userOf must accept every session/);
  await assert.rejects(store.set('id', sessionOf({ id: {} })), /the result of userOf must be a string/);
  assert.equal(await store.length(), 0);
});

test('an entry is added only when the session would outlast the last one, and a logout removes it', async (t) => {
  const pass = stopClock(t);
  const proxy = await startProxy(t);
  const { store, indexOf } = newIndexedStore(proxy.options);
  const session = sessionOf('ada');
  const entry = () => `${keyOf('', 'id')}/${Date.now() + 62 * MINUTE}`;
  const first = entry();
  await store.set('id', session);
  const { headers } = proxy.patches()[0];
  assert.deepEqual([headers['stator-ttl'], headers['stator-ttl-scope']], ['4020s', 'fields']);

  pass(30 * MINUTE);
  await store.touch('id', session);
  assert.deepEqual(await fieldsOf(indexOf('ada')), [first]);
  pass(2 * MINUTE);
  await store.touch('id', session);
  assert.deepEqual(await fieldsOf(indexOf('ada')), [first, entry()]);
  await store.destroy('id');
  assert.deepEqual(await fieldsOf(indexOf('ada')), [first]);
});

test('a session from an instance without userOf is indexed at its first request', async (t) => {
  stopClock(t);
  const { store, prefix } = newIndexedStore();
  await newStore({ prefix }).set('id', sessionOf('ada'));

  await store.touch('id', await store.get('id'));

  assert.equal(await store.destroyAllOf('ada'), 1);
});

test('a save fails if the index cannot be written, and a logout does not', async (t) => {
  const proxy = await startProxy(t);
  const { store } = newIndexedStore(proxy.options);
  await store.set('old', sessionOf('ada'));
  proxy.answer = ({ url }, forward) => (url.includes('user%3A') ? { status: 403 } : forward());

  await assert.rejects(store.set('new', sessionOf('ada')), /refused/);
  await store.destroy('old');

  assert.deepEqual(await usersIn(store), []);
});

test('a user whose index is full can log in, and is found', async () => {
  const { store, indexOf } = newIndexedStore();
  const [first, second] = keyOf('', 'id');
  await fill(indexOf('ada'));
  await fill(indexOf('ada') + first);

  await store.set('id', sessionOf('ada'));

  assert.deepEqual(await fieldsOf(`${indexOf('ada')}${first}+`), [`${second}/12`]);
  assert.equal(await store.destroyAllOf('ada'), 1);
  assert.deepEqual(await fieldsOf(indexOf('ada') + first + second), []);
});

test('a session that gets a new ID during destroyAllOf is ended too, within five lookups', async (t) => {
  const proxy = await startProxy(t);
  const { store, prefix } = newIndexedStore(proxy.options);
  const other = newStore({ prefix, userOf });
  await other.set('id', sessionOf('ada'));
  proxy.answer = async ({ method }, forward) => {
    if (method === 'DELETE') await other.set(randomUUID(), sessionOf('ada'));
    return forward();
  };

  assert.equal(await store.destroyAllOf('ada'), 5);
});
