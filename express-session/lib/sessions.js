'use strict';

const { randomUUID } = require('node:crypto');
const { StatorError } = require('./client.js');
const {
  accessOf, attributeFields, changesOf, cookieFields, endOf, isAccessSet, isSession, patched, patchOf, sessionOf,
  ttlSecondsOf, wasSession,
} = require('./fields.js');
const { UserIndex } = require('./users.js');

const CONCURRENT_DELETES_MAX = 8;
const LOOKUPS_MAX = 5;

/** An entry of the index outlasts its session by more than this time, so it covers a request that began as recently. */
const USER_KNOWN_MILLIS = 60_000;

/**
 * Keeps each session as an object under the hash of its ID, and saves only the fields that a request has changed.
 *
 * express-session passes whole sessions, so this class remembers a baseline for each session that it has loaded or
 * saved: the fields as that request knows them. Only a session without a baseline can be new.
 */
class Sessions {
  #client;
  #users;
  #prefix;
  #maxIdle;
  #timeout;
  #onUnknown;
  /** By session object: `{ hash, fields, readAt }`, and the patch `unconfirmed` while its outcome is unknown. */
  #baselines = new WeakMap();
  /** By hash: the end of all writes that this process has begun, while there are any. */
  #writes = new Map();
  /** By session object: the end of its last save. */
  #saves = new WeakMap();

  /** `onUnknown(session, isStored)` learns of each session that is saved without a baseline. */
  constructor(client, { prefix, maxIdle, timeout, userOf, onUnknown }) {
    this.#client = client;
    this.#users = new UserIndex(client, prefix, userOf);
    this.#prefix = prefix;
    this.#maxIdle = maxIdle;
    this.#timeout = timeout;
    this.#onUnknown = onUnknown;
  }

  async load(hash) {
    const deadline = this.#deadline();
    await this.#writes.get(hash);
    const fields = await this.#read(hash, deadline);
    if (isSession(fields, Date.now())) return this.#sessionOf({ hash, fields });
    // Its user is told that the session has ended, so a slow request must not renew it.
    if (fields.created !== undefined) await this.#delete(hash, deadline);
    return null;
  }

  /** Gives a copy of a session the baseline of its original, and tells whether that has one. */
  adopt(copy, original) {
    if (this.#baselines.has(original)) this.#baselines.set(copy, { ...this.#baselines.get(original) });
    return this.#baselines.has(original);
  }

  /** Tells whether a loaded session has been idle for more than half of its time. */
  isHalfOver(session) {
    const known = this.#baselines.get(session)?.fields;
    return known !== undefined && endOf(known) - Date.now() < known.maxIdle / 2;
  }

  /** Tells whether a session differs from its baseline, and returns undefined if it has none. */
  isChanged(session) {
    const { hash, fields } = this.#baselines.get(session) ?? {};
    return fields && Object.keys(changesOf(fields, this.#wanted(hash, session), Date.now())).length > 0;
  }

  /**
   * Serializes the session at once, since the request may change it while the write waits for its turn. A session with
   * a baseline waits only for its own saves, since the patches of other requests may arrive in any order.
   */
  save(hash, session, { isTouch = false } = {}) {
    const wanted = this.#wanted(hash, session, isTouch);
    const isKnown = () => this.#baselines.get(session)?.hash === hash;
    const write = async (deadline) => {
      if (wanted.maxIdle <= 0) return void (await this.#delete(hash, deadline));
      if (!isKnown()) {
        const fields = await this.#read(hash, deadline);
        const isStored = isSession(fields, Date.now());
        if (isTouch && !isStored) return;
        if (!isTouch) this.#onUnknown(session, isStored);
        if (!isStored) wanted.accessed = undefined; // the expires of a session from another store may be outdated
        this.#baselines.set(session, { hash, fields, readAt: Date.now() });
      }
      await this.#update(this.#baselines.get(session), wanted, deadline);
    };
    const saved = this.#after(isKnown() ? this.#saves.get(session) : this.#writes.get(hash), hash, write);
    this.#saves.set(session, saved.catch(() => {}));
    return saved;
  }

  async destroy(hash) {
    await this.#inTurn(hash, (deadline) => this.#delete(hash, deadline));
  }

  /** Returns the end of the writes of a session that are in progress, if there are any. It never rejects. */
  writesOf(hash) {
    return this.#writes.get(hash);
  }

  async *live() {
    for await (const page of this.#pages()) {
      for (const stored of page) if (isSession(stored.fields, Date.now())) yield this.#sessionOf(stored);
    }
  }

  async clear() {
    for await (const page of this.#pages()) await this.#deleteEach(page.map(({ hash }) => hash), wasSession);
  }

  /** Looks again while it finds sessions, since a request may move one to a new ID between a lookup and its delete. */
  async destroyAllOf(user, spared) {
    const name = this.#users.nameOf(user);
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
  }

  #wanted(hash, session, isTouch) {
    const cookie = cookieFields(session, this.#maxIdle, Date.now());
    if (isTouch) return cookie;
    return { ...cookie, attributes: attributeFields(session, hash), accessed: accessOf(session, cookie.maxIdle) };
  }

  async #update(baseline, wanted, deadline) {
    if (baseline.unconfirmed) await this.#patch(baseline, baseline.unconfirmed, deadline);
    const { hash, fields: known } = baseline;
    const now = Date.now();
    const left = (wanted.accessed ?? now) - now + wanted.maxIdle;
    if (left <= 0 && isAccessSet(known, wanted)) return void (await this.#delete(hash, deadline));
    const changes = changesOf(known, wanted, now);
    const ttlSeconds = ttlSecondsOf(Math.max(wanted.maxIdle, left));
    const isLonger = changes.maxIdle > known.maxIdle || left > wanted.maxIdle;
    const isDue = patchOf(known, changes, wanted, now) !== undefined;
    const stored = isDue ? await this.#fieldsForIndex(baseline, isLonger, deadline) : known;
    const indexed = await this.#users.cover(hash, { known: stored, changes, ttlSeconds }, deadline);
    const fields = patchOf(known, indexed ? { ...changes, indexed } : changes, wanted, Date.now());
    if (fields) await this.#patch(baseline, { fields, ttlSeconds, writeId: randomUUID() }, deadline);
  }

  /** Reads again if a save could outlast the entry of a user who has logged in since the session was read. */
  async #fieldsForIndex(baseline, isLonger, deadline) {
    const { hash, fields, readAt } = baseline;
    const isCovered = !isLonger && Date.now() < readAt + USER_KNOWN_MILLIS;
    if (isCovered || !this.#users.isOn || !wasSession(fields)) return fields;
    const stored = await this.#read(hash, deadline);
    return wasSession(stored) ? stored : fields;
  }

  #sessionOf({ hash, fields }) {
    const session = sessionOf(fields);
    this.#baselines.set(session, { hash, fields, readAt: Date.now() });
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

  /** Deletes the sessions that pass the test, and counts the live ones. A failure stops only one worker. */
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
    return isSession(fields, Date.now());
  }

  /** Begins a write after the earlier ones, also for an application that does not wait for their callbacks. */
  #inTurn(hash, write) {
    return this.#after(this.#writes.get(hash), hash, write);
  }

  #after(earlier, hash, write) {
    const deadline = this.#deadline();
    const result = Promise.resolve(earlier).then(() => write(deadline));
    const end = Promise.allSettled([this.#writes.get(hash), result]).then(() => {
      if (this.#writes.get(hash) === end) this.#writes.delete(hash);
    });
    this.#writes.set(hash, end);
    return result;
  }

  #deadline() {
    return performance.now() + this.#timeout;
  }
}

module.exports = { Sessions };
