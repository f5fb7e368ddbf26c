'use strict';

const { randomUUID } = require('node:crypto');
const { StatorError } = require('./client.js');
const { hashOf, patched, sessionOf, TTL_SECONDS_MAX } = require('./fields.js');

const CLOCK_MARGIN_SECONDS = 300;
const EMPTY_TTL_SECONDS = 60;

/**
 * Finds the sessions of a user. The index has every live session and may have more, so it needs no compare-and-swap.
 *
 * 1. The object `PREFIXuser:HASH` has an entry `SESSION/UNTIL` for each session, with a TTL of its own. An entry is
 *    never changed, so a request with a shorter maxAge cannot shorten it.
 * 2. A save first adds an entry, unless the one in the session's field `indexed` is of its user and outlasts it.
 * 3. If the object KEY is full, the entry goes to `KEYd` in the same way, where d is the next digit of SESSION. Before
 *    that, the directory `KEY+` gets the field `d/e`, which lasts for 2^e seconds and so at least as long as the entry.
 * 4. A lookup removes nothing, since an entry without a session may belong to a login in progress.
 */
class UserIndex {
  #client;
  #prefix;
  #userOf;

  constructor(client, prefix, userOf) {
    if (userOf !== undefined && typeof userOf !== 'function') {
      throw new TypeError('Stator: userOf must be a function, such as (session) => session.passport?.user');
    }
    this.#client = client;
    this.#prefix = `${prefix}user:`;
    this.#userOf = userOf;
  }

  get isOn() {
    return this.#userOf !== undefined;
  }

  /** Returns the name by which the index knows a user that the application asks for. */
  nameOf(user) {
    if (!this.#userOf) throw new TypeError('Stator: destroyAllOf needs the option userOf on every instance');
    const name = nameOf(user, 'the user of destroyAllOf');
    if (name === undefined) throw new TypeError('Stator: destroyAllOf needs a user, and has got none');
    return name;
  }

  /** `userOf` always gets the session as it is stored, so that a save and a lookup agree about its user. */
  userIn(fields) {
    const session = sessionOf(fields);
    let user;
    try {
      user = this.#userOf(session);
    } catch (cause) {
      throw new StatorError(`userOf must accept every session, and has thrown: ${cause?.message}`, { cause });
    }
    return nameOf(user, 'the result of userOf');
  }

  /** Adds an entry if the session needs one after these changes, and then returns its new field `indexed`. */
  async cover(hash, { known, changes, ttlSeconds }, deadline) {
    const now = Date.now();
    const user = this.#userOf && this.userIn(patched(known, { ...changes, accessed: now }));
    if (user === undefined) return undefined;
    const root = this.#prefix + hashOf(user);
    const entry = entryIn(known);
    if (entry?.key.startsWith(root) && now + 1000 * ttlSeconds <= Number(entry.name.split('/')[1])) return undefined;

    const name = `${hash}/${now + 2000 * ttlSeconds}`;
    const seconds = 2 * ttlSeconds + CLOCK_MARGIN_SECONDS;
    const exponent = Math.ceil(Math.log2(seconds));
    for (let depth = 0; ; depth++) {
      const key = root + hash.slice(0, depth);
      try {
        await this.#patch(key, { [name]: true }, seconds, deadline);
        return JSON.stringify({ key, name });
      } catch (error) {
        if (error.problem !== 'object-too-large' || depth === hash.length) throw error;
      }
      await this.#patch(`${key}+`, { [`${hash[depth]}/${exponent}`]: true }, 2 ** exponent, deadline);
    }
  }

  /** Removes the entry of a deleted session. A failure is not reported, since a lookup skips the entry. */
  async remove(fields, deadline) {
    const entry = entryIn(fields);
    if (entry) await this.#patch(entry.key, { [entry.name]: null }, EMPTY_TTL_SECONDS, deadline).catch(() => {});
  }

  /** Yields the hashes that the index names for a user, one object at a time. Each read gets a new deadline. */
  async *hashesOf(user, newDeadline) {
    const keys = [this.#prefix + hashOf(user)];
    for (const key of keys) {
      yield await this.#namesIn(key, newDeadline());
      for (const digit of await this.#namesIn(`${key}+`, newDeadline())) keys.push(key + digit);
    }
  }

  /** Returns the distinct names of an object's fields, each up to its slash. */
  async #namesIn(key, deadline) {
    const { status, json } = await this.#client.get(key, deadline);
    if (status === 404) return [];
    if (status !== 200 || !json) throw new StatorError(`the key ${key} has a value that is no index; delete it`);
    return [...new Set(Object.keys(json).map((name) => name.split('/')[0]))];
  }

  #patch(key, fields, seconds, deadline) {
    const ttlSeconds = Math.min(seconds, TTL_SECONDS_MAX);
    return this.#client.patch(key, { fields, ttlSeconds, scope: 'fields', writeId: randomUUID() }, deadline);
  }
}

/** An entry that a slow request has left after a logout is ignored, since the logout may have removed it. */
function entryIn({ created, indexed }) {
  return created !== undefined && typeof indexed === 'string' ? JSON.parse(indexed) : undefined;
}

/** A value such as an ObjectId counts as its JSON, which is all that a stored session keeps of it. */
function nameOf(user, source) {
  const value = typeof user?.toJSON === 'function' ? user.toJSON() : user;
  if ([undefined, null, false, ''].includes(value)) return undefined;
  if (typeof value === 'string' || typeof value === 'bigint' || Number.isFinite(value)) return String(value);
  throw new TypeError(`Stator: ${source} must be a string or a finite number, such as an ID, and is ${typeof value}`);
}

module.exports = { UserIndex };
