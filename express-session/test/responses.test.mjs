import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import compression from 'compression';
import express from 'express';
import session from 'express-session';
import express4 from 'express4';
import { listen, newPause, newStore, startProxy, stopClock, until } from './fixtures.mjs';

const MINUTE = 60_000;
const LONG = 'tea '.repeat(50_000);

const STACKS = {
  'Express 5': (sessions, handle) => express().use(sessions, handle),
  'Express 4 with compression before': (sessions, handle) => express4().use(compression(), sessions, handle),
  'Express 5 with compression after': (sessions, handle) => express().use(sessions, compression(), handle),
};

const ANSWERS = {
  redirect: (response) => response.redirect('/'),
  json: (response) => response.json({}),
  empty: (response) => response.sendStatus(204),
  long: (response) => response.send(LONG),
  writeHead: (response) => response.writeHead(302, { Location: '/' }).end(),
  chunks: (response) => (response.type('text').write(LONG), setImmediate(() => response.end('.'))),
  file: (response) => response.sendFile(fileURLToPath(import.meta.url), { dotfiles: 'allow' }),
};

/**
 * Starts an application whose writes are slow. `send(handler)` resolves with the response as soon as it has its
 * headers, and gives it the number of `writes` that were over by then. All requests share one connection.
 */
async function start(t, stack = STACKS['Express 5'], options = {}) {
  const proxy = await startProxy(t);
  let writes = 0;
  proxy.answer = async ({ method }, forward) => {
    if (method === 'GET') return forward();
    await sleep(30);
    return forward().finally(() => writes++);
  };
  const prefix = `${randomUUID()}/`;
  const store = newStore({ ...proxy.options, prefix });
  const sessions = session({ store, secret: 'test', resave: false, saveUninitialized: false, ...options });
  const application = { proxy, other: newStore({ prefix }), cookie: '' };
  const server = http.createServer(stack(sessions, (request, response) => application.handler(request, response)));
  application.address = await listen(t, server);
  const agent = new http.Agent({ keepAlive: true, maxSockets: 1 });

  application.send = async (handler, method = 'GET') => {
    application.handler = handler;
    writes = 0;
    const headers = { cookie: application.cookie, 'accept-encoding': 'gzip' };
    const request = http.request(`http://${application.address}`, { method, headers, agent });
    const [response] = await once(request.end(), 'response');
    application.cookie = response.headers['set-cookie']?.[0].split(';')[0] ?? application.cookie;
    return Object.assign(response, { writes });
  };
  application.writesBefore = async (handler, method) => {
    const response = await application.send(handler, method);
    await text(response);
    return response.writes;
  };
  return application;
}

const changeAnd = (answer) => (request, response) => {
  request.session.step = randomUUID();
  answer(response);
};

for (const [name, stack] of Object.entries(STACKS)) {
  test(`no kind of response overtakes its save in ${name}`, async (t) => {
    const application = await start(t, stack);

    for (const [kind, answer] of Object.entries(ANSWERS)) {
      application.cookie = '';
      assert.equal(await application.writesBefore(changeAnd(answer)), 1, `${kind} of a new session`);
      assert.equal(await application.writesBefore(changeAnd(answer)), 1, kind);
    }
    assert.equal(await application.writesBefore(changeAnd(ANSWERS.json), 'HEAD'), 1);
  });
}

test('a response of a plain HTTP server does not overtake its save', async (t) => {
  const plain = (sessions, handle) => (...exchange) => sessions(...exchange, () => handle(...exchange));
  const application = await start(t, plain);

  assert.equal(await application.writesBefore(changeAnd((response) => response.end('done'))), 1);
});

for (const [name, change, options] of [
  ['destroy', (request) => request.session.destroy()],
  ['regenerate', (request) => request.session.regenerate()],
  ['save', (request) => Object.assign(request.session, { user: 'ada' }).save()],
  ['destroy of the store', (request) => request.sessionStore.destroy(request.sessionID)],
  ['unset', (request) => (request.session = null), { unset: 'destroy' }],
  ['touch', (request) => (request.session.cookie.maxAge = 2000 * MINUTE)],
]) {
  test(`a redirect does not overtake the call ${name}, which is not awaited`, async (t) => {
    const application = await start(t, undefined, options);
    await application.writesBefore(changeAnd(ANSWERS.json));

    const writes = await application.writesBefore((request, response) => (change(request), response.redirect('/')));

    assert.equal(writes, 1);
  });
}

test('a body that is complete before its end does not overtake the delete of an unset session', async (t) => {
  const application = await start(t, undefined, { unset: 'destroy' });
  await application.writesBefore(changeAnd(ANSWERS.json));

  const writes = await application.writesBefore((request, response) => {
    delete request.session;
    response.set('Content-Length', 3).write('bye');
    setImmediate(() => response.end());
  });

  assert.equal(writes, 1);
});

test('a stream flows while it is open, and a change that it undoes is not kept', async (t) => {
  const application = await start(t);
  await application.writesBefore(changeAnd(ANSWERS.json));
  const { paused, resume } = newPause();

  const stream = await application.send(async (request, response) => {
    request.session.isStreaming = true;
    response.type('text/event-stream').flushHeaders();
    response.write('data: first\n\n');
    await paused;
    delete request.session.isStreaming;
    response.end();
  });
  await once(stream, 'data');
  assert.equal((await application.other.all())[0].isStreaming, true);
  resume();
  await once(stream, 'end');

  assert.equal((await application.other.all())[0].isStreaming, undefined);
});

test('a stream neither waits for a renewal nor stores a session without a cookie', async (t) => {
  const pass = stopClock(t);
  const application = await start(t, undefined, { cookie: { maxAge: 30 * MINUTE } });
  const { paused, resume } = newPause();
  await application.writesBefore((request, response) => ANSWERS.chunks(response));
  assert.deepEqual(application.proxy.requests, []);
  await application.writesBefore(changeAnd(ANSWERS.json));
  pass(2 * MINUTE);

  const stream = await application.send((request, response) => {
    response.write('first');
    paused.then(() => response.end());
  });

  assert.equal(stream.writes, 0);
  resume();
  await text(stream);
});

test('a failed save leaves no response hanging, and reaches the error handler', async (t) => {
  const errors = [];
  const stack = (sessions, handle) => express().use(sessions, handle, (error, _, __, next) => errors.push(error));
  const application = await start(t, stack);
  application.proxy.answer = () => ({ status: 401 });

  for (const answer of Object.values(ANSWERS)) {
    application.cookie = '';
    await application.writesBefore(changeAnd(answer));
  }

  await until(() => errors.length === Object.keys(ANSWERS).length);
});

test('a request whose save has found the store down does not wait again at its end', async (t) => {
  const application = await start(t);
  await application.writesBefore(changeAnd(ANSWERS.json));
  let now = performance.now();
  t.mock.method(performance, 'now', () => now);
  application.proxy.answer = ({ method }, forward) => (method === 'GET' ? forward() : void (now += MINUTE));
  application.proxy.requests.length = 0;

  const response = await application.send(({ session }, response) => {
    Object.assign(session, { user: 'ada' }).save((error) => response.sendStatus(error ? 503 : 200));
  });

  await text(response);
  assert.deepEqual([response.statusCode, application.proxy.patches().length], [503, 1]);
});

test('pipelined responses all arrive', async (t) => {
  const application = await start(t);
  application.handler = changeAnd(ANSWERS.redirect);
  const socket = net.connect(application.address.split(':')[1], '127.0.0.1');
  const get = (connection) => `GET / HTTP/1.1\r\nHost: localhost\r\nConnection: ${connection}\r\n\r\n`;

  socket.write(get('keep-alive') + get('keep-alive') + get('close'));

  assert.equal((await text(socket)).match(/HTTP\/1.1 302/g).length, 3);
  assert.equal(await application.other.length(), 3);
});
