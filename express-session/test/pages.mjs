// The pages and jobs of application.mjs that the class Scenarios uses. They need no login.
import { setTimeout as sleep } from 'node:timers/promises';
import { Router } from 'express';

const signals = new Map();

function signal(name) {
  if (!signals.has(name)) {
    let send;
    signals.set(name, { received: new Promise((resolve) => (send = resolve)), send });
  }
  return signals.get(name);
}

function arriveAt(gate) {
  signal(`arrival ${gate}`).send();
  return signal(`release ${gate}`).received;
}

/** Makes a handler that answers with the result of a function of the query and the request. */
function answer(result) {
  return async (request, response) => response.send(`${(await result(request.query, request)) ?? ''}`);
}

export const pages = Router()
  .get('/alive', answer(() => {}))
  .post('/arrival', answer(({ gate }) => signal(`arrival ${gate}`).received))
  .post('/release', answer(({ gate }) => signal(`release ${gate}`).send()))
  .get('/id', answer((_, { sessionID }) => sessionID))
  .get('/attribute', answer(({ name }, { session }) => session[name]))
  .post('/mark', answer(({ value }, { session }) => (session.mark = value)))
  .get('/poll', answer(({ gate }) => arriveAt(gate)))
  .get('/missing', (request, response, next) => arriveAt(request.query.gate).then(() => next()))
  .post('/redirect', (request, response) => {
    request.session.mark = request.query.value;
    response.redirect('/open/attribute?name=mark');
  })
  .post('/async', answer(async ({ value }, { session }) => {
    session.first = value;
    await sleep(3);
    session.second = value;
  }))
  .post('/stream', async (request, response) => {
    request.session.mark = request.query.value;
    response.write('a');
    await sleep(1);
    response.end('b');
  })
  .post('/cart', answer(({ item }, { session }) => void ((session.cart ??= {})[item] = 1)))
  .get('/cart', answer(async ({ gate }, { session }) => {
    if (gate) await arriveAt(gate);
    return Object.keys(session.cart).length;
  }));

export function jobs(store, userOf) {
  async function save(id, change) {
    const session = await store.get(id);
    if (session) await store.set(id, Object.assign(session, change(session)));
    return Boolean(session);
  }

  /** connect-redis has no index, so applications look through all sessions. */
  async function logOutEverywhere(user) {
    if (store.destroyAllOf) return store.destroyAllOf(user);
    const sessions = (await store.all()).filter((session) => userOf(session) === user);
    return (await Promise.all(sessions.map(({ id }) => store.destroy(id)))).length;
  }

  return Router()
    .post('/change', answer(({ id }) => save(id, () => ({ job: performance.now() }))))
    .post('/expire', answer(({ id }) => save(id, ({ cookie }) => ({ cookie: { ...cookie, expires: new Date(0) } }))))
    .post('/delete', answer(async ({ id }) => {
      await store.destroy(id);
      return !(await store.get(id));
    }))
    .post('/logout', answer(({ user }) => logOutEverywhere(user)))
    .post('/burst', answer(async ({ id, reads }) => {
      const sessions = await Promise.all(Array.from({ length: Number(reads) }, () => store.get(id)));
      return sessions.filter(Boolean).length;
    }));
}
