'use strict';

const { randomUUID } = require('node:crypto');
const { promisify } = require('node:util');
const { Store } = require('express-session');
const { Client, StatorError } = require('./client.js');
const {
  attributeFields, changesOf, cookieFields, hashOf, isSession, patched, patchOf, sessionOf, ttlSecondsOf,
  wasSession,
} = require('./fields.js');
const { awaitWrites, responseOf } = require('./responses.js');
const { UserIndex } = require('./users.js');

const DAY = 86_400_000;
const CONCURRENT_DELETES_MAX = 8;
const LOOKUPS_MAX = 5;

/**
 * Keeps each session as an object, and saves only the fields that a request has changed (docs/SESSIONS.md).
 *
 * express-session passes whole sessions, so the store remembers a baseline for each session that it has loaded or
 * saved: the fields as that request knows them. Only a session without a baseline can be new. The store never emits
 * `disconnect`, after which express-session would serve requests without their sessions.
 */
class StatorStore extends Store {
  #client;
  #users;
  #prefix;
  #maxIdle;
  #timeout;
  /** By session object: `{ hash, fields }`, and the patch `unconfirmed` while its outcome is unknown. */
  #baselines = new WeakMap();
  /** By the hash of a session ID: the end of the last write that this process has begun, while there is one. */
  #writes = new Map();
  /** By request: the hashes of the session IDs that it has had. */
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
    this.#client = new Client({ endpoints, ca, caFile, headers, timeout });
    this.#users = new UserIndex(this.#client, prefix, userOf);
    this.#prefix = prefix;
    this.#maxIdle = maxIdle;
    this.#timeout = timeout;

    // express-session assigns this function, and calls it for each request that gets a new session.
    let generate;
    const set = (assigned) => (generate = assigned && ((request) => {
      assigned.call(this, request);
      this.#attend(request);
    }));
    Object.defineProperty(this, 'generate', { get: () => generate, set, configurable: true });
  }

  check(callback) {
    return report(callback, () => this.#client.check(this.#deadline()));
  }

  get(id, callback) {
    return report(callback, () => this.#load(hashOfId(id), this.#deadline()));
  }

  load(id, callback) {
    return report(callback, () => promisify(super.load).call(this, id));
  }

  /** express-session copies the result of `get` into the object that it later saves. */
  createSession(request, data) {
    const session = super.createSession(request, data);
    if (this.#baselines.has(data)) this.#baselines.set(session, { ...this.#baselines.get(data) });
    this.#attend(request);
    return session;
  }

  set(id, session, callback) {
    return report(callback, () => this.#save(hashOfId(id), session, attributeFields(session)));
  }

  /** express-session also calls this, and not `set`, if only the cookie has changed. */
  touch(id, session, callback) {
    return report(callback, () => this.#save(hashOfId(id), session));
  }

  destroy(id, callback) {
    return report(callback, async () => {
      const hash = hashOfId(id);
      await this.#inTurn(hash, (deadline) => this.#delete(hash, deadline));
    });
  }

  regenerate(request, callback) {
    return report(callback, () => promisify(super.regenerate).call(this, request));
  }

  all(callback) {
    return report(callback, async () => {
      const sessions = [];
      for await (const page of this.#pages()) sessions.push(...page.filter(isLive).map((one) => this.#sessionOf(one)));
      return sessions;
    });
  }

  length(callback) {
    return report(callback, async () => {
      let count = 0;
      for await (const page of this.#pages()) count += page.filter(isLive).length;
      return count;
    });
  }

  clear(callback) {
    return report(callback, async () => {
      for await (const page of this.#pages()) await this.#deleteEach(page.map(({ hash }) => hash), wasSession);
    });
  }

  /** Looks again while it finds sessions, since a request may move one to a new ID between a lookup and its delete. */
  destroyAllOf(user, options, callback) {
    if (typeof options === 'function') return this.destroyAllOf(user, {}, options);
    return report(callback, async () => {
      const name = this.#users.nameOf(user);
      const spared = sparedBy(options ?? {});
      const isOfUser = (fields) => wasSession(fields) && this.#users.userIn(fields) === name;
      await Promise.all(this.#writes.values());
      let ended = 0;
      for (let lookup = 0, before = -1; lookup < LOOKUPS_MAX && ended > before; lookup++) {
        before = ended;
        for await (const hashes of this.#users.hashesOf(name, () => this.#deadline())) {
          ended += await this.#deleteEach(hashes.filter((hash) => hash !== spared), isOfUser);
        }
      }
      return ended;
    });
  }

  /** Makes the response to a request wait for the writes of each session that the request has had. */
  #attend(request) {
    const response = responseOf(request);
    if (!response || typeof request.sessionID !== 'string') return;
    if (!this.#requests.has(request)) {
      this.#requests.set(request, new Set());
      awaitWrites(response, {
        writes: () => [...this.#requests.get(request)].flatMap((hash) => this.#writes.get(hash) ?? []),
        beforeStreaming: () => report(undefined, () => this.#saveChanges(request.session, response)),
      });
    }
    this.#requests.get(request).add(hashOf(request.sessionID));
  }

  /** Saves a changed session, or a new one whose cookie is sent. The save at the end repeats and reports a failure. */
  #saveChanges(session, response) {
    if (!session) return undefined;
    const known = this.#baselines.get(session)?.fields;
    const wanted = { ...cookieFields(session, this.#maxIdle, Date.now()), attributes: attributeFields(session) };
    const isDue = known
      ? Object.keys(changesOf(known, wanted, Date.now())).length > 0
      : String(response.getHeader('Set-Cookie')).includes(encodeURIComponent(`s:${session.id}.`));
    return isDue ? this.#save(hashOfId(session.id), session, wanted.attributes) : undefined;
  }

  async #load(hash, deadline) {
    await this.#writes.get(hash);
    const fields = await this.#read(hash, deadline);
    if (isSession(fields, Date.now())) return this.#sessionOf({ hash, fields });
    // Its user is told that the session has ended, so a slow request must not renew it.
    if (fields.created !== undefined) await this.#delete(hash, deadline);
    return null;
  }

  #sessionOf(baseline) {
    const session = sessionOf(baseline.fields);
    this.#baselines.set(session, baseline);
    return session;
  }

  async #read(hash, deadline) {
    const { status, json } = await this.#client.get(this.#prefix + hash, deadline);
    if (status === 404) return {};
    if (status === 200 && json instanceof Object) return json;
    throw new StatorError(`a key with the prefix ${this.#prefix} has a value that is no session; use another prefix`);
  }

  /** Yields pages of `{ hash, fields }`, without the index and without the keys of a longer prefix. */
  async *#pages() {
    await Promise.all(this.#writes.values());
    for await (const page of this.#client.list(this.#prefix, () => this.#deadline())) {
      yield page
        .map(({ key, json }) => ({ hash: key.slice(this.#prefix.length), fields: json }))
        .filter(({ hash, fields }) => /^[0-9a-f]{64}$/.test(hash) && wasSession(fields));
    }
  }

  /** The session is serialized before the write waits for its turn, since the request may change it meanwhile. */
  #save(hash, session, attributes) {
    const wanted = { ...cookieFields(session, this.#maxIdle, Date.now()), attributes };
    return this.#inTurn(hash, async (deadline) => {
      if (wanted.maxIdle <= 0) return void (await this.#delete(hash, deadline));
      if (this.#baselines.get(session)?.hash !== hash) {
        const fields = await this.#read(hash, deadline);
        if (!attributes && !isSession(fields, Date.now())) return;
        if (attributes) this.#warnOfCopy(session, isSession(fields, Date.now()));
        this.#baselines.set(session, { hash, fields });
      }
      const baseline = this.#baselines.get(session);
      if (baseline.unconfirmed) await this.#patch(baseline, baseline.unconfirmed, deadline);
      const known = baseline.fields;
      const changes = changesOf(known, wanted, Date.now());
      const ttlSeconds = ttlSecondsOf(wanted.maxIdle);
      const indexed = await this.#users.cover(hash, { known, changes, ttlSeconds }, deadline);
      const patch = patchOf(known, indexed ? { ...changes, indexed } : changes, wanted.maxIdle, Date.now());
      if (patch) await this.#patch(baseline, { ...patch, writeId: randomUUID() }, deadline);
    });
  }

  /**
   * Warns if a session without a baseline comes from another framework, which has its own class or no cookie, or from
   * express-session through another store. A plain session is taken for a job's, which means to replace the stored one.
   */
  #warnOfCopy(session, isStored) {
    const hasClass = Object.getPrototypeOf(Object.getPrototypeOf(session) ?? Object.prototype) !== null;
    const store = session.req?.sessionStore;
    const isCopy = store ? isStored && store !== this : hasClass || (isStored && !session.cookie);
    if (!isCopy || this.#hasWarned) return;
    this.#hasWarned = true;
    process.emitWarning(
      'Stator: sessions are saved by something that does not call createSession, such as @fastify/session or a store ' +
        'that wraps this one, so a slow request can undo a logout. Pass this store directly to express-session.',
      { type: 'StatorWarning', code: 'STATOR_SESSION_COPIED' },
    );
  }

  /** The next save repeats a patch of unknown outcome under its write ID, so even then `created` is written once. */
  async #patch(baseline, patch, deadline) {
    const key = this.#prefix + baseline.hash;
    baseline.unconfirmed = undefined;
    const { headers } = await this.#client.patch(key, patch, deadline).catch((error) => {
      if (!error.isRefusal) baseline.unconfirmed = patch;
      throw error;
    });
    baseline.fields = patched(baseline.fields, patch.fields);

    // If another request has raised maxAge meanwhile, the fields of this patch must last as long as the others.
    const expires = headers['stator-expires'];
    if (Date.parse(expires) > Number(headers['stator-time']) + 1000 * (patch.ttlSeconds + 1)) {
      await this.#client.touch(key, expires, deadline);
    }
  }

  /** Deletes those sessions that pass the test, and counts the live ones. A failure stops only one worker. */
  async #deleteEach(hashes, test) {
    const waiting = [...hashes];
    let ended = 0;
    const work = async () => {
      for (let hash; (hash = waiting.pop()); ) {
        if (await this.#inTurn(hash, (deadline) => this.#delete(hash, deadline, test))) ended++;
      }
    };
    const workers = Array.from({ length: CONCURRENT_DELETES_MAX }, work);
    await Promise.allSettled(workers);
    await Promise.all(workers);
    return ended;
  }

  /**
   * Tells whether it has ended a live session. It reads first, since without a context a fallback node may acknowledge
   * a delete that covers nothing.
   */
  async #delete(hash, deadline, test = () => true) {
    const { status, headers, json } = await this.#client.get(this.#prefix + hash, deadline);
    const fields = (status === 200 && json) || {};
    if (!test(fields)) return false;
    await this.#client.delete(this.#prefix + hash, headers['stator-context'], deadline);
    await this.#users.remove(fields, Math.min(deadline, performance.now() + this.#timeout / 4));
    return isLive({ fields });
  }

  /** Keeps the writes of a session in order, also for an application that does not wait for their callbacks. */
  async #inTurn(hash, write) {
    const deadline = this.#deadline();
    const result = Promise.resolve(this.#writes.get(hash)).then(() => write(deadline));
    const end = Promise.allSettled([result]);
    this.#writes.set(hash, end);
    await end;
    if (this.#writes.get(hash) === end) this.#writes.delete(hash);
    return result;
  }

  #deadline() {
    return performance.now() + this.#timeout;
  }
}

const isLive = ({ fields }) => isSession(fields, Date.now());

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
  const promise = new Promise((resolve) => resolve(call()));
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
