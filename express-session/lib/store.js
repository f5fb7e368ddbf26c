'use strict';

const { createHash, randomUUID } = require('node:crypto');
const { Store } = require('express-session');
const { Client, StatorError } = require('./client.js');
const { attributeFields, cookieFields, isSession, patched, patchOf, sessionOf } = require('./fields.js');

const DAY = 86_400_000;

/**
 * Keeps each session as an object, and saves only the fields that a request has changed (docs/SESSIONS.md).
 *
 * express-session passes whole sessions, so the store remembers a baseline for each session that it has loaded or
 * saved: the fields as that request knows them. Only a session without a baseline can be new. The store never emits
 * `disconnect`, after which express-session would serve requests without their sessions.
 */
class StatorStore extends Store {
  #client;
  #prefix;
  #maxIdle;
  #timeout;
  /** By session object: `{ id, fields }`, and the patch `unconfirmed` while its outcome is unknown. */
  #baselines = new WeakMap();
  /** By session ID: the end of the last write that this process has begun, while there is one. */
  #writes = new Map();

  constructor(options = {}) {
    super();
    const { endpoints, ca, headers, prefix = 'express-session:', maxIdle = DAY, timeout = 10_000, ...rest } = options;
    for (const name of Object.keys(rest)) throw new TypeError(`Stator: there is no option ${name}`);
    for (const [name, millis] of Object.entries({ maxIdle, timeout })) {
      if (!(Number.isFinite(millis) && millis > 0)) throw new TypeError(`Stator: ${name} must be milliseconds above 0`);
    }
    this.#client = new Client({ endpoints, ca, headers, timeout });
    this.#prefix = prefix;
    this.#maxIdle = maxIdle;
    this.#timeout = timeout;
  }

  check() {
    return this.#client.check(this.#deadline());
  }

  get(id, callback) {
    report(this.#load(id, this.#deadline()), callback);
  }

  /** express-session copies the result of `get` into the object that it later saves. */
  createSession(request, data) {
    const session = super.createSession(request, data);
    if (this.#baselines.has(data)) this.#baselines.set(session, { ...this.#baselines.get(data) });
    return session;
  }

  set(id, session, callback) {
    report(this.#save(id, session, attributeFields), callback);
  }

  /** express-session also calls this, and not `set`, if only the cookie has changed. */
  touch(id, session, callback) {
    report(this.#save(id, session, () => undefined), callback);
  }

  destroy(id, callback) {
    report(this.#inTurn(id, (deadline) => this.#delete(id, deadline)), callback);
  }

  async #load(id, deadline) {
    await this.#writes.get(id);
    const fields = await this.#read(id, deadline);
    if (!isSession(fields, Date.now())) {
      // Its user is told that the session has ended, so a slow request must not renew it.
      if (fields.created !== undefined) await this.#delete(id, deadline);
      return null;
    }
    const session = sessionOf(fields);
    this.#baselines.set(session, { id, fields });
    return session;
  }

  async #read(id, deadline) {
    const { status, json } = await this.#client.get(this.#key(id), deadline);
    if (status === 404) return {};
    if (status === 200 && json instanceof Object) return json;
    throw new StatorError(`a key with the prefix ${this.#prefix} has a value that is no session; use another prefix`);
  }

  /** Serializes the session at once, since the request may change it while the write waits for its turn. */
  async #save(id, session, attributesOf) {
    const wanted = { ...cookieFields(session, this.#maxIdle, Date.now()), attributes: attributesOf(session) };
    await this.#inTurn(id, async (deadline) => {
      if (wanted.maxIdle <= 0) return this.#delete(id, deadline);
      if (this.#baselines.get(session)?.id !== id) {
        const fields = await this.#read(id, deadline);
        if (!wanted.attributes && !isSession(fields, Date.now())) return;
        this.#baselines.set(session, { id, fields });
      }
      const baseline = this.#baselines.get(session);
      if (baseline.unconfirmed) await this.#patch(baseline, baseline.unconfirmed, deadline);
      const patch = patchOf(baseline.fields, wanted, Date.now());
      if (patch) await this.#patch(baseline, { ...patch, writeId: randomUUID() }, deadline);
    });
  }

  /** The next save repeats a patch of unknown outcome under its write ID, so even then `created` is written once. */
  async #patch(baseline, patch, deadline) {
    const key = this.#key(baseline.id);
    baseline.unconfirmed = undefined;
    const { headers } = await this.#client.patch(key, patch, deadline).catch((error) => {
      if (!error.isRefusal) baseline.unconfirmed = patch;
      throw error;
    });
    baseline.fields = patched(baseline.fields, patch);

    // If another request has raised maxAge meanwhile, the fields of this patch must last as long as the others.
    const expires = headers['stator-expires'];
    if (Date.parse(expires) > Number(headers['stator-time']) + 1000 * (patch.ttlSeconds + 1)) {
      await this.#client.touch(key, expires, deadline);
    }
  }

  /** Without a context, a fallback node may acknowledge a delete that covers nothing. */
  async #delete(id, deadline) {
    const { headers } = await this.#client.get(this.#key(id), deadline);
    await this.#client.delete(this.#key(id), headers['stator-context'], deadline);
  }

  /** Keeps the writes of a session in order, also for an application that does not wait for their callbacks. */
  async #inTurn(id, write) {
    const deadline = this.#deadline();
    const result = Promise.resolve(this.#writes.get(id)).then(() => write(deadline));
    const end = Promise.allSettled([result]);
    this.#writes.set(id, end);
    await end;
    if (this.#writes.get(id) === end) this.#writes.delete(id);
    return result;
  }

  /** A hash keeps session IDs out of lists of keys, backups and the logs of proxies. */
  #key(id) {
    return this.#prefix + createHash('sha256').update(id).digest('hex');
  }

  #deadline() {
    return performance.now() + this.#timeout;
  }
}

/** Calls back outside the promise, so that an exception of the callback is not taken for a failure of the store. */
function report(promise, callback = () => {}) {
  promise.then(
    (result) => process.nextTick(callback, null, result),
    (error) => process.nextTick(callback, error),
  );
}

module.exports = { StatorStore };
