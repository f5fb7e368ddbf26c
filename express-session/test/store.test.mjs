import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import http from 'node:http';
import { test } from 'node:test';
import express from 'express';
import session from 'express-session';
import { askNode, call, keyOf, listen, newPause, newStore, startBrowser, startProxy, stopClock } from './fixtures.mjs';

const MINUTE = 60_000;
const DAY = 1440 * MINUTE;

const nothing = () => {};
const attributes = ({ session: { cookie, ...rest } }) => rest;
const set = (values) => ({ session }) => void Object.assign(session, values);
const setMaxAge = (maxAge) => ({ session }) => void (session.cookie.maxAge = maxAge);
const logOut = ({ session }) => call(session, 'destroy');
const fieldsOf = (patch) => Object.keys(JSON.parse(patch.body)).sort();

for (const resave of [false, true]) {
  for (const others of [false, true]) {
    const options = { resave, rolling: others, saveUninitialized: others, cookie: { maxAge: 30 * MINUTE } };
    const described = JSON.stringify(options);

    test(`a logout wins against slow requests with ${described}`, async (t) => {
      const pass = stopClock(t);
      const visit = await startBrowser(t, options);
      await visit(set({ user: 'ada' }));
      const cookie = visit.cookie;
      const saveTwice = async ({ session }) => {
        await call(Object.assign(session, { a: 1 }), 'save');
        await call(Object.assign(session, { b: 2 }), 'save');
      };
      const changeAllFields = ({ session }) => {
        Object.assign(session.cookie, { maxAge: DAY, sameSite: 'lax' });
        session.user = 'bob';
      };
      const handlers = [nothing, setMaxAge(DAY), saveTwice, changeAllFields];
      const slow = await Promise.all(handlers.map(visit.slowly));

      await visit(logOut);
      pass(2 * MINUTE);

      for (const handler of handlers) {
        await slow.pop()(handler);
        assert.deepEqual(await visit(attributes, cookie), {});
      }
    });

    test(`tabs keep each other's changes with ${described}`, async (t) => {
      const visit = await startBrowser(t, options);
      await visit(set({ cart: { tea: 1, jam: 1 }, coupon: 'X7' }));
      const [left, idle] = [await visit.slowly(), await visit.slowly()];

      await visit(({ session }) => delete session.cart.jam && delete session.coupon);
      await left(set({ theme: 'dark' }));
      await idle(nothing);

      assert.deepEqual(await visit(attributes), { cart: { tea: 1 }, theme: 'dark' });
    });
  }
}

test('passport changes the ID at login and logout, and the old IDs stay dead', async (t) => {
  const visit = await startBrowser(t);
  await visit(set({ cart: 'tea' }));
  const [anonymous, beforeLogin] = [visit.cookie, await visit.slowly()];

  await visit((request) => call(request, 'login', 'ada', { keepSessionInfo: true }));
  const [loggedIn, beforeLogout] = [visit.cookie, await visit.slowly()];
  assert.deepEqual(await visit(attributes), { cart: 'tea', passport: { user: 'ada' } });
  await visit((request) => call(request, 'logout'));
  await beforeLogin(set({ late: 1 }));
  await beforeLogout(set({ passport: { user: 'ada', token: 'new' } }));

  assert.deepEqual(await visit(attributes, anonymous), {});
  assert.deepEqual(await visit(attributes, loggedIn), {});
});

test('a request that has created a session does not create it again after a logout', async (t) => {
  const store = newStore();
  const visit = await startBrowser(t, { store });

  const id = await visit(async ({ session }) => {
    await call(Object.assign(session, { user: 'ada' }), 'save');
    await call(store, 'destroy', session.id);
    session.late = 1;
    return session.id;
  });

  assert.equal(await call(store, 'get', id), null);
});

test('a save of unknown outcome is repeated as the same write, and undoes no logout', async (t) => {
  const proxy = await startProxy(t);
  const store = newStore(proxy.options);
  const session = { cookie: {}, user: 'ada' };
  const timeout = { status: 504, headers: { 'retry-after': '3600' } };
  proxy.answer = async ({ method }, forward) => (method === 'PATCH' ? (await forward(), timeout) : forward());
  await assert.rejects(call(store, 'set', 'id', session), /PATCH failed/);
  proxy.answer = (request, forward) => forward();

  await call(store, 'destroy', 'id');
  await call(store, 'set', 'id', session);

  assert.equal(await call(store, 'get', 'id'), null);
});

test('a refused save is not repeated', async () => {
  const store = newStore();
  const session = { cookie: {}, large: 'x'.repeat(2 ** 20) };
  await assert.rejects(call(store, 'set', 'id', session), /refused.*413/);

  await call(store, 'set', 'id', Object.assign(session, { large: 'no' }));

  assert.equal((await call(store, 'get', 'id')).large, 'no');
});

test('calls take effect in their order without waiting for callbacks', async () => {
  const store = newStore();
  const session = { cookie: {}, step: 1 };

  store.set('kept', session);
  store.set('kept', Object.assign(session, { step: 2 }));
  session.step = 3;
  store.set('ended', { cookie: {} });
  store.destroy('ended');

  assert.equal((await call(store, 'get', 'kept')).step, 2);
  assert.equal(await call(store, 'get', 'ended'), null);
});

test('a reloaded session saves only what has changed since, and loses against a logout', async (t) => {
  const visit = await startBrowser(t);
  await visit(set({ a: 1 }));
  const reloading = (meanwhile) => async (request) => {
    await call(request.session, 'reload');
    await visit(meanwhile);
    request.session.b = request.session.a;
  };
  const slow = await visit.slowly();
  await visit(set({ a: 2 }));

  await slow(reloading(set({ a: 3 })));
  assert.deepEqual(await visit(attributes), { a: 3, b: 2 });
  await visit(reloading(logOut));
  assert.deepEqual(await visit(attributes), {});
});

test('an unchanged session is renewed after a thirtieth of its idle time, and never ends early', async (t) => {
  const pass = stopClock(t);
  const proxy = await startProxy(t);
  const store = newStore(proxy.options);
  const visit = await startBrowser(t, { store, resave: true, cookie: { maxAge: 30 * MINUTE } });
  await visit(set({ user: 'ada' }));
  proxy.requests.length = 0;

  pass(MINUTE - 1);
  await visit(nothing);
  assert.deepEqual(proxy.patches(), []);
  pass(30 * MINUTE);
  assert.deepEqual(await visit(attributes), { user: 'ada' });
  assert.deepEqual(fieldsOf(proxy.patches()[0]), ['accessed']);
  assert.equal(proxy.patches()[0].headers['stator-ttl'], '1860s');
  pass(31 * MINUTE);
  assert.deepEqual(await visit(attributes), {});
});

test('a cookie without maxAge stays so, and its session lasts for maxIdle', async (t) => {
  const pass = stopClock(t);
  const visit = await startBrowser(t, { cookie: { sameSite: 'strict' } });
  await visit(set({ user: 'ada' }));

  pass(DAY);
  const cookie = await visit(({ session }) => session.cookie);
  assert.deepEqual(cookie, { originalMaxAge: null, expires: null, httpOnly: true, path: '/', sameSite: 'strict' });
  assert.deepEqual(await visit(attributes), { user: 'ada' });
  pass(DAY + DAY / 30);
  assert.deepEqual(await visit(attributes), {});
});

test('a shortened maxAge holds, also against a slow request whose maxAge has drifted', async (t) => {
  const pass = stopClock(t);
  const visit = await startBrowser(t, { cookie: { maxAge: DAY } });
  await visit(set({ user: 'ada' }));
  const slow = await visit.slowly();

  await visit(setMaxAge(MINUTE));
  await slow(({ session }) => void (session.late = session.cookie.originalMaxAge -= 2));

  assert.equal(await visit(({ session }) => session.cookie.originalMaxAge), MINUTE);
  pass(2 * MINUTE);
  assert.deepEqual(await visit(attributes), {});
});

test('a session that was found idle for too long is not renewed by a slow request', async (t) => {
  const pass = stopClock(t);
  const visit = await startBrowser(t, { cookie: { maxAge: 30 * MINUTE } });
  await visit(set({ user: 'ada' }));
  const [cookie, slow] = [visit.cookie, await visit.slowly()];
  pass(31 * MINUTE);

  await visit(logOut);
  await slow(nothing);

  assert.deepEqual(await visit(attributes, cookie), {});
});

test("a job's save is no access, and the expires of its cookie says when the session ends", async (t) => {
  const pass = stopClock(t);
  const store = newStore();
  const [kept, extended, ended] = [randomUUID(), randomUUID(), randomUUID()];
  const cookie = (minutes) => ({ originalMaxAge: 30 * MINUTE, expires: new Date(Date.now() + minutes * MINUTE) });
  const change = async (id, values) => store.set(id, Object.assign(await store.get(id), values));
  for (const id of [kept, extended, ended]) await store.set(id, { cookie: cookie(30) });
  pass(20 * MINUTE);

  await change(kept, { report: 'ready' });
  await change(extended, { cookie: cookie(60) });
  await change(ended, { cookie: cookie(0) });

  assert.equal(await store.get(ended), null);
  assert.equal((await store.get(kept)).report, 'ready');
  pass(11 * MINUTE);
  assert.equal(await store.get(kept), null);
  pass(48 * MINUTE);
  assert.notEqual(await store.get(extended), null);
});

test('a raised maxAge holds for all fields, also for those of a slow request', async (t) => {
  const prefix = `raised-${process.pid}-${Date.now()}/`;
  const visit = await startBrowser(t, { store: newStore({ prefix }), cookie: { maxAge: 30 * MINUTE } });
  await visit(set({ user: 'ada' }));
  const slow = await visit.slowly();

  await visit(setMaxAge(30 * DAY));
  await slow(set({ late: 1 }));

  const key = keyOf(prefix, await visit(({ session }) => session.id));
  const batch = JSON.stringify({ operations: [{ op: 'get', key }] });
  const { body } = await askNode('POST', '/v1/batch', { 'Content-Type': 'application/json' }, batch);
  const { fieldExpires } = JSON.parse(body).results[0].versions[0];
  const lasting = Object.keys(fieldExpires).filter((name) => Date.parse(fieldExpires[name]) > Date.now() + 30 * DAY);
  assert.deepEqual(lasting, Object.keys(fieldExpires));
  assert.ok(lasting.includes('attribute:late'));
});

test('a maxAge of 0 ends the session, and one of a century is accepted', async (t) => {
  const visit = await startBrowser(t, { cookie: { maxAge: 36_500 * DAY } });
  await visit(set({ user: 'ada' }));
  assert.deepEqual(await visit(attributes), { user: 'ada' });

  await visit(setMaxAge(0));

  assert.deepEqual(await visit(attributes), {});
});

test('any name and any JSON can be an attribute, and any text a prefix', async () => {
  const store = newStore({ prefix: '../a//b?c=+ %ü' });
  const values = JSON.parse(`{"created":null,"accessed":"x","maxIdle":0,"attribute:a":[],"":false,"ü 🫖":"\\ud800",
    "constructor":1,"__proto__":{"admin":true},"nested":{"__proto__":{"admin":true},"gone":null}}`);

  await call(store, 'set', 'id', { ...values, cookie: {}, skipped: undefined });

  const session = await call(store, 'get', 'id');
  assert.deepEqual(attributes({ session }), values);
  assert.equal(session.admin, undefined);
});

test('a session that cannot be serialized is an error', async () => {
  await assert.rejects(call(newStore(), 'set', 'id', { cookie: {}, count: 1n }), TypeError);
});

test("a set of the application's own object replaces the session, and a touch of one creates none", async () => {
  const store = newStore();
  await call(store, 'set', 'id', { cookie: {}, a: 1 });

  await call(store, 'set', 'id', { cookie: {}, b: 2 });
  await call(store, 'touch', 'id', { cookie: { maxAge: MINUTE } });
  await call(store, 'touch', 'missing', { cookie: {} });

  const session = await call(store, 'get', 'id');
  assert.deepEqual([attributes({ session }), session.cookie.originalMaxAge], [{ b: 2 }, MINUTE]);
  assert.equal(await call(store, 'get', 'missing'), null);
});

test('a new session under an old ID has none of the fields that a slow request has left', async () => {
  const store = newStore();
  await call(store, 'set', 'id', { cookie: {} });
  const slow = await call(store, 'load', 'id');
  await call(store, 'destroy', 'id');
  await call(Object.assign(slow, { secret: 1 }), 'save');

  await call(store, 'set', 'id', { cookie: {}, user: 'bob' });

  assert.deepEqual(attributes({ session: await call(store, 'get', 'id') }), { user: 'bob' });
});

test('an unreachable store is an error, and the user is still logged in afterwards', async (t) => {
  const proxy = await startProxy(t);
  const visit = await startBrowser(t, { store: newStore(proxy.options) });
  await visit(set({ user: 'ada' }));

  proxy.answer = nothing;
  await assert.rejects(visit(attributes), /Stator: GET failed/);
  proxy.answer = (request, forward) => forward();

  assert.deepEqual(await visit(attributes), { user: 'ada' });
});

test("another application's value is an error", async () => {
  await askNode('PUT', `/v1/keys/${keyOf('taken/', 'id')}`, {}, 'milk');

  await assert.rejects(call(newStore({ prefix: 'taken/' }), 'get', 'id'), /no session; use another prefix/);
});

test('a call without a callback returns a promise, and one with a callback returns nothing', async () => {
  const prefix = `${randomUUID()}/`;
  const [store, other] = [newStore({ prefix }), newStore({ prefix })];

  await store.set('id', { cookie: {}, user: 'ada' });
  await store.touch('id', { cookie: { maxAge: MINUTE } });
  assert.equal((await other.get('id')).cookie.originalMaxAge, MINUTE);
  assert.equal((await other.load('id')).user, 'ada');
  await store.destroy('id');

  assert.equal(await other.get('id'), null);
  assert.equal(store.get('id', nothing), undefined);
});

test('a failed call rejects if it is awaited, and is no unhandled rejection otherwise', async (t) => {
  const proxy = await startProxy(t);
  proxy.answer = () => ({ status: 401 });
  const store = newStore({ ...proxy.options, userOf: ({ user }) => user });
  const calls = [
    ...['check', 'all', 'length', 'clear'].map((method) => () => store[method]()),
    ...['get', 'load', 'destroy', 'destroyAllOf'].map((method) => () => store[method]('id')),
    ...['set', 'touch'].map((method) => () => store[method]('id', { cookie: {} })),
  ];

  for (const begin of calls) begin();

  for (const begin of calls) await assert.rejects(begin(), /refused.*401/);
});

test('all, length and clear take the live sessions of their own prefix from every page', async (t) => {
  const pass = stopClock(t);
  const proxy = await startProxy(t);
  proxy.answer = (request, forward) => {
    if (request.url.includes('prefix=')) request.url += '&limit=2';
    return forward();
  };
  const prefix = `${randomUUID()} ü+&/`;
  const store = newStore({ ...proxy.options, prefix, userOf: ({ user }) => user });
  const longer = [newStore({ prefix: `${prefix}a` }), newStore({ prefix: `${prefix}user:` })];
  for (const other of longer) await other.set('id', { cookie: {} });
  for (const user of ['a', 'b', 'c', 'd', 'gone']) await store.set(user, { cookie: {}, user });
  await store.set('idle', { cookie: { maxAge: MINUTE } });
  await askNode('PUT', `/v1/keys?key=${encodeURIComponent(keyOf(prefix, 'plain'))}`, {}, 'milk');
  const slow = [await store.load('gone'), await store.load('idle')];
  await store.destroy('gone');
  await call(Object.assign(slow[0], { late: 1 }), 'save');
  pass(2 * MINUTE);

  assert.deepEqual((await store.all()).map(({ user }) => user).sort(), ['a', 'b', 'c', 'd']);
  assert.equal(await call(store, 'length'), 4);
  await store.clear();
  await call(slow[1], 'save');

  assert.deepEqual(await Promise.all([store, ...longer].map((each) => each.length())), [0, 1, 1]);
});

test('a list that is cut off or incomplete is an error', async (t) => {
  const proxy = await startProxy(t);
  const store = newStore(proxy.options);

  proxy.answer = () => ({ status: 200, headers: { 'stator-page-bytes': '9', 'retry-after': '3600' }, body: '' });
  await assert.rejects(store.length(), /GET failed/);
  proxy.answer = () => ({ status: 200, headers: { 'stator-page-bytes': '0', 'stator-incomplete': 'cart-std-1' } });
  await assert.rejects(store.clear(), /incomplete.*cart-std-1/);
});

test('a framework that copies sessions gets one warning, and express-session and jobs get none', async (t) => {
  const { mock } = t.mock.method(process, 'emitWarning', nothing);
  const store = newStore();
  const visit = await startBrowser(t, { store });
  await visit((request) => call(request, 'login', 'ada'));
  const id = await visit(({ session }) => (session.cart = session.id));
  await store.set(id, Object.assign(await store.get(id), { job: 1 }));
  await store.set(id, { ...(await store.get(id)), job: 2 });
  assert.equal(mock.callCount(), 0);

  class ForeignSession {}
  for (let i = 0; i < 2; i++) await store.set(id, Object.assign(new ForeignSession(), await store.get(id)));

  assert.equal(mock.callCount(), 1);
  assert.match(mock.calls[0].arguments[0], /are copied.*undo a logout/);
});

test('a subclass may call its callbacks, and gets a warning if it copies', async (t) => {
  const { mock } = t.mock.method(process, 'emitWarning', nothing);
  const store = newStore();
  const { get, set: save } = store;
  store.set = (id, session, callback) => save.call(store, id, session, (error) => callback(error));
  store.get = (id, callback) => get.call(store, id, (error, session) => callback(error, session && { ...session }));
  const app = express().use(session({ store, secret: 'test', resave: false, saveUninitialized: false }));
  app.use((request, response) => {
    request.session.visits = (request.session.visits ?? 0) + 1;
    response.write(`${request.session.visits}`, () => response.end());
  });
  const url = `http://${await listen(t, http.createServer(app))}`;

  const first = await fetch(url);
  await first.text();
  const second = await fetch(url, { headers: { cookie: first.headers.get('set-cookie').split(';')[0] } });

  assert.equal(await second.text(), '2');
  assert.equal(mock.callCount(), 1);
});

test('a session does not end during a request that began shortly before its end', async (t) => {
  const pass = stopClock(t);
  const store = newStore();
  const visit = await startBrowser(t, { store, cookie: { maxAge: 30 * MINUTE } });
  const id = await visit(({ session }) => (session.own = session.id));
  pass(29 * MINUTE);

  const upload = await visit.slowly();
  await store.get(id); // waits for the renewal
  pass(5 * MINUTE);

  assert.notEqual(await store.get(id), null);
  await upload(nothing);
});

test('a session from another store is kept despite an outdated expires, and without its ID', async () => {
  const store = newStore();

  await store.set('secret', { id: 'secret', user: 'ada', cookie: { originalMaxAge: DAY, expires: new Date(0) } });

  assert.deepEqual(attributes({ session: await store.get('secret') }), { user: 'ada' });
});

test('saves of different requests do not wait for each other', async (t) => {
  const proxy = await startProxy(t);
  const store = newStore(proxy.options);
  await store.set('id', { cookie: {} });
  const [slow, quick] = [await store.get('id'), await store.get('id')];
  const { paused, resume } = newPause();
  proxy.answer = ({ body }, forward) => (body.includes('slow') ? paused.then(forward) : forward());

  const first = store.set('id', Object.assign(slow, { slow: 1 }));
  await store.set('id', Object.assign(quick, { quick: 2 }));
  resume();
  await first;

  assert.deepEqual(attributes({ session: await store.get('id') }), { slow: 1, quick: 2 });
});
