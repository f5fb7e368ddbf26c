'use strict';

const { promisify } = require('node:util');
const { Store } = require('express-session');
const { Client } = require('./client.js');
const { hashOf } = require('./fields.js');
const { awaitWrites, responseOf } = require('./responses.js');
const { Sessions } = require('./sessions.js');

const DAY = 86_400_000;

/**
 * Offers the sessions to express-session and to the application (docs/develop/EXPRESS.md). The store never emits
 * `disconnect`, after which express-session would serve requests without their sessions.
 */
class StatorStore extends Store {
  #client;
  #sessions;
  /** By request: the `hashes` of the session IDs that it has had, `isEnding()`, and the `failure` of a write. */
  #requests = new WeakMap();
  #hasWarned = false;

  constructor(options = {}) {
    super();
    const { endpoints, ca, caFile, headers, userOf, ...others } = options;
    const { prefix = 'express-session:', maxIdle = DAY, timeout = 10_000, ...unknown } = others;
    for (const name of Object.keys(unknown)) throw new TypeError(`Stator: there is no option ${name}`);
    for (const [name, millis] of Object.entries({ maxIdle, timeout })) {
      if (!(Number.isFinite(millis) && millis > 0)) throw new TypeError(`Stator: ${name} must be milliseconds above 0`);
    }
    if (typeof prefix !== 'string') throw new TypeError('Stator: prefix must be a string');
    this.#client = new Client({ endpoints, ca, caFile, headers, timeout });
    const onUnknown = (session, isStored) => this.#warnOfCopy(session, isStored);
    this.#sessions = new Sessions(this.#client, { prefix, maxIdle, timeout, userOf, onUnknown });

    // express-session assigns this function, and calls it for each request that gets a new session.
    let generate;
    const set = (assigned) => (generate = assigned && ((request) => {
      assigned.call(this, request);
      this.#attend(request);
    }));
    Object.defineProperty(this, 'generate', { get: () => generate, set, configurable: true });
  }

  check(callback) {
    return report(callback, () => this.#client.check());
  }

  get(id, callback) {
    return report(callback, () => this.#sessions.load(hashOfId(id)));
  }

  load(id, callback) {
    return report(callback, () => promisify(super.load).call(this, id));
  }

  /** express-session copies the result of `get` into the object that it later saves. */
  createSession(request, data) {
    const session = super.createSession(request, data);
    if (!this.#sessions.adopt(session, data)) this.#warn();
    this.#attend(request);
    // The session could otherwise end during an upload. The save at the end reports a failure.
    if (request.headers && this.#sessions.isHalfOver(session)) this.touch(request.sessionID, session, () => {});
    return session;
  }

  set(id, session, callback) {
    const save = () => this.#sessions.save(hashOfId(id), session);
    return report(callback, () => this.#writeFor(session.req, save));
  }

  /** express-session also calls this, and not `set`, if only the cookie has changed. */
  touch(id, session, callback) {
    const save = () => this.#sessions.save(hashOfId(id), session, { isTouch: true });
    return report(callback, () => this.#writeFor(session.req, save));
  }

  destroy(id, callback) {
    return report(callback, () => this.#sessions.destroy(hashOfId(id)));
  }

  regenerate(request, callback) {
    return report(callback, () => this.#writeFor(request, () => promisify(super.regenerate).call(this, request)));
  }

  all(callback) {
    return report(callback, async () => {
      const sessions = [];
      for await (const session of this.#sessions.live()) sessions.push(session);
      return sessions;
    });
  }

  length(callback) {
    return report(callback, async () => {
      let count = 0;
      for await (const _ of this.#sessions.live()) count++;
      return count;
    });
  }

  clear(callback) {
    return report(callback, () => this.#sessions.clear());
  }

  destroyAllOf(user, options, callback) {
    if (typeof options === 'function') return this.destroyAllOf(user, {}, options);
    return report(callback, () => this.#sessions.destroyAllOf(user, sparedBy(options ?? {})));
  }

  /** Makes the response to a request wait for the writes of each session that the request has had. */
  #attend(request) {
    const response = responseOf(request);
    if (!response || typeof request.sessionID !== 'string') return;
    if (!this.#requests.has(request)) {
      const hashes = new Set();
      const isEnding = awaitWrites(response, {
        writes: () => [...hashes].flatMap((hash) => this.#sessions.writesOf(hash) ?? []),
        saveEarly: () => this.#saveEarly(request, response),
      });
      this.#requests.set(request, { hashes, isEnding });
    }
    this.#requests.get(request).hashes.add(hashOf(request.sessionID));
  }

  /** A request that has found the store down does not wait for it again in the save at the end of its response. */
  async #writeFor(request, write) {
    const state = this.#requests.get(request) ?? {};
    if (state.failure && state.isEnding() && this.#client.isDown) throw state.failure;
    try {
      await write();
    } catch (error) {
      state.failure = error;
      throw error;
    }
  }

  /**
   * Saves a changed session, or a new one whose cookie is being sent. Returns a function that saves it again, since
   * express-session does not save a change that the request has undone. Its own save repeats and reports a failure.
   */
  #saveEarly(request, response) {
    const { session } = request;
    const hasCookie = () => String(response.getHeader('Set-Cookie')).includes(encodeURIComponent(`s:${session.id}.`));
    try {
      if (!session || !(this.#sessions.isChanged(session) ?? hasCookie())) return undefined;
    } catch {
      return undefined; // The session cannot be serialized, which the save at the end reports.
    }
    const save = () => request.session === session && this.set(session.id, session, () => {}); // a subclass may call it
    save();
    return save;
  }

  /**
   * Warns if a session without a baseline comes from another framework, which has its own class or no cookie, or from
   * express-session through another store. A plain session is taken for a job's, which means to replace the stored one.
   */
  #warnOfCopy(session, isStored) {
    const hasClass = Object.getPrototypeOf(Object.getPrototypeOf(session) ?? Object.prototype) !== null;
    const store = session.req?.sessionStore;
    const isCopy = store ? isStored && store !== this : hasClass || (isStored && !session.cookie);
    if (isCopy) this.#warn();
  }

  #warn() {
    if (this.#hasWarned) return;
    this.#hasWarned = true;
    process.emitWarning(
      'Stator: sessions are copied before they are saved, as by @fastify/session or by a store that wraps or extends ' +
        'this one, so a slow request can undo a logout. Pass this store directly to express-session.',
      { type: 'StatorWarning', code: 'STATOR_SESSION_COPIED' },
    );
  }
}

function hashOfId(id) {
  if (typeof id === 'string' || ArrayBuffer.isView(id)) return hashOf(id);
  throw new TypeError(`Stator: a session ID must be a string, and is ${typeof id}; the sessions of all() have none`);
}

function sparedBy(options) {
  if (typeof options !== 'object' || Object.keys(options).some((name) => name !== 'except')) {
    throw new TypeError('Stator: the options of destroyAllOf must have the form { except: sessionId }');
  }
  return options.except === undefined ? undefined : hashOfId(options.except);
}

/**
 * Begins a call at once. Without a callback it returns a promise, whose rejection is never unhandled. It calls back
 * outside the promise, so that an exception of the callback is not taken for a failure of the store.
 */
function report(callback, call) {
  const promise = Promise.try(call);
  if (typeof callback !== 'function') {
    promise.catch(() => {});
    return promise;
  }
  promise.then(
    (result) => process.nextTick(callback, null, result),
    (error) => process.nextTick(callback, error),
  );
  return undefined;
}

module.exports = { StatorStore };
