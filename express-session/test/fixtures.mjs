// ExpressSessionIT runs these tests. They need openssl, a running store in the variables of `stator env`, and one with
// LastWriteWins in LAST_WRITE_WINS_NODES and LAST_WRITE_WINS_CA.
import { execFileSync } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import express from 'express';
import session from 'express-session';
import passport from 'passport';
import { StatorStore } from 'stator-express-session';

const TIMEOUT = 60_000; // for a busy machine
const storeCa = readFileSync(process.env.STORE_CA);
const proxyPem = newPem();

passport.serializeUser((name, done) => done(null, name));

/** Returns a key and its self-signed certificate. */
export function newPem() {
  return execFileSync('openssl', [
    ...'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout -'.split(' '),
    ...['-subj', `/CN=${randomUUID()}`, '-addext', 'subjectAltName=IP:127.0.0.1'],
  ], { stdio: 'pipe' });
}

export const never = () => new Promise(() => {});

/** Returns a promise, and the function that resolves it. */
export function newPause() {
  let resume;
  return { paused: new Promise((resolve) => (resume = resolve)), resume };
}

/** Waits until a condition holds. The timeout of the test ends the wait. */
export async function until(condition) {
  while (!(await condition())) await sleep(10);
}

/** Stops the clock of the application, and returns a function that moves it. The clocks of the nodes go on. */
export function stopClock(test) {
  let now = Date.now();
  test.mock.method(Date, 'now', () => now);
  return (millis) => (now += millis);
}

/** Calls a method that takes a callback. */
export const call = (object, method, ...values) => promisify(object[method]).apply(object, values);

export const keyOf = (prefix, id) => prefix + createHash('sha256').update(id).digest('hex');

/** Returns a store with keys of its own, unless the options name a prefix. */
export function newStore(options) {
  const endpoints = process.env.STORE_NODES;
  return new StatorStore({ endpoints, ca: storeCa, prefix: `${randomUUID()}/`, timeout: TIMEOUT, ...options });
}

/** Sends one request to a node. */
export async function askNode(method, path, headers, body) {
  const request = https.request(process.env.STORE_URL + path, { method, headers, ca: storeCa });
  const [response] = await once(request.end(body), 'response');
  return { status: response.statusCode, headers: response.headers, body: await text(response) };
}

export async function listen(test, server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  test.after(() => server.close().closeAllConnections());
  return `127.0.0.1:${server.address().port}`;
}

/**
 * Starts a proxy of the store that records its requests. A test may replace `answer`, which gets a request and a
 * function that forwards it, and returns a response, or nothing to break the connection.
 */
export async function startProxy(test) {
  const proxy = { requests: [], connections: 0, answer: (request, forward) => forward() };
  const server = https.createServer({ key: proxyPem, cert: proxyPem }, async (incoming, outgoing) => {
    const { method, url, headers: { host, ...headers } } = incoming;
    const request = { method, url, headers, body: await text(incoming), socket: incoming.socket };
    proxy.requests.push(request);
    const response = await proxy.answer(request, () => askNode(method, request.url, headers, request.body));
    if (response) outgoing.writeHead(response.status, response.headers).end(response.body);
    else outgoing.destroy();
  });
  server.keepAliveTimeout = 0;
  proxy.server = server.on('connection', () => proxy.connections++);
  proxy.options = { endpoints: await listen(test, server), ca: proxyPem };
  proxy.patches = () => proxy.requests.filter(({ method }) => method === 'PATCH');
  return proxy;
}

/**
 * Starts an application, and returns a browser's `visit`. That sends a request, which the given function handles, and
 * returns the function's result. `visit.cookie` is the last cookie.
 */
export async function startBrowser(test, options) {
  const handlers = [];
  const application = express()
    .use(session({ store: newStore(), secret: 'test', resave: false, saveUninitialized: false, ...options }))
    .use(passport.initialize())
    .get('/:handler', async (request, response) => response.json([await handlers[request.params.handler](request)]))
    .use((error, request, response, next) => {
      if (response.headersSent) next(error);
      else response.status(500).json(error.message);
    });
  const address = await listen(test, http.createServer(application));

  async function visit(handler, cookie = visit.cookie) {
    const response = await fetch(`http://${address}/${handlers.push(handler) - 1}`, { headers: { cookie } });
    visit.cookie = response.headers.get('set-cookie')?.split(';')[0] ?? visit.cookie;
    const body = await response.json();
    if (!response.ok) throw new Error(body);
    return body[0];
  }

  /** Begins a request, and returns once it has its session. The returned function lets it go on with a handler. */
  visit.slowly = () => new Promise((loaded, failed) => {
    const end = visit((request) => new Promise((resume) => {
      loaded((handler) => (resume(handler(request)), end));
    }));
    end.catch(failed);
  });
  return visit;
}
