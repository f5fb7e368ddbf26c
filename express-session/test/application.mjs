// The application of the package dev.stator.e2e.sessions. Its arguments are a port, and then either the endpoints and
// the CA file of a Stator store, or a redis:// URL.
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import express from 'express';
import session from 'express-session';
import passport from 'passport';
import { jobs, pages } from './pages.mjs';

const [port, endpoints, caFile] = process.argv.slice(2);
const userOf = (session) => session.passport?.user;

async function statorStore() {
  const { StatorStore } = await import('stator-express-session');
  const isReleased = !StatorStore.prototype.destroyAllOf;
  const store = new StatorStore(isReleased ? { endpoints, ca: readFileSync(caFile) } : { endpoints, caFile, userOf });
  await store.check();
  return store;
}

async function redisStore() {
  const [{ RedisStore }, { createClient }] = await Promise.all([import('connect-redis'), import('redis')]);
  return new RedisStore({ client: await createClient({ url: endpoints }).connect() });
}

const store = await (endpoints.startsWith('redis://') ? redisStore() : statorStore());
const needsLogin = (request, response, next) => (request.user ? next() : response.sendStatus(401));
passport.serializeUser((name, done) => done(null, name));
passport.deserializeUser((name, done) => done(null, name));

express()
  .use(session({ store, secret: 'test', resave: false, saveUninitialized: false, cookie: { maxAge: 1_800_000 } }))
  .use('/open', pages)
  .use('/jobs', jobs(store, userOf))
  .use(passport.session())
  .post('/login', express.urlencoded(), async (request, response) => {
    if (request.body.password !== 'secret') return response.sendStatus(401);
    await promisify(request.login).call(request, request.body.username);
    response.sendStatus(200);
  })
  .get('/me', needsLogin, (request, response) => response.send(request.user))
  .post('/slow', needsLogin, async (request, response) => {
    await sleep(Number(request.query.millis));
    request.session[request.query.name] = request.query.value;
    await promisify(request.session.save).call(request.session); // or a failure would come after the status
    response.sendStatus(200);
  })
  .get('/attributes', needsLogin, (request, response) => {
    response.json({ ...request.session, cookie: undefined, passport: undefined });
  })
  .post('/idle', needsLogin, (request, response) => {
    request.session.cookie.maxAge = 1000 * Number(request.query.seconds);
    request.session.idle = request.query.seconds; // connect-redis saves a cookie only with another change
    response.sendStatus(200);
  })
  .post('/logout', async (request, response) => {
    await promisify(request.session.destroy).call(request.session);
    response.sendStatus(200);
  })
  .listen(Number(port), '127.0.0.1');
