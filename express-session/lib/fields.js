'use strict';

// Converts between a session and the fields of its object, and decides what a save writes. Pure.
//
// created         when the session began; written once, so that no later save can undo a logout
// accessed        when a request last renewed the session
// maxIdle         for how long the session may be unused
// cookie          the settings of the cookie, as JSON in a string
// indexed         the key and name of the session's entry in the index of users, as JSON in a string
// attribute:NAME  an attribute, as JSON in a string, since a patch would merge nested objects
//
// All times are milliseconds.

const { createHash } = require('node:crypto');

const ATTRIBUTE = 'attribute:';
const DATE_MAX = 8.64e15;
const TTL_SECONDS_MAX = 3650 * 86_400;

/** An unchanged session is not renewed for so long, and lasts that much longer to make up for it. */
const slack = (maxIdle) => maxIdle / 30;

const endOf = ({ accessed, maxIdle }) => accessed + maxIdle;

const ttlSecondsOf = (maxIdle) => Math.min(Math.ceil((maxIdle + slack(maxIdle)) / 1000), TTL_SECONDS_MAX);

/** A hash keeps session IDs and users out of lists of keys, backups and the logs of proxies. */
const hashOf = (text) => createHash('sha256').update(text).digest('hex');

/** Tells whether an object holds a session, which may have been idle for too long. A slow request could renew that. */
function wasSession({ created, cookie }) {
  return created !== undefined && cookie !== undefined;
}

/** A renewal never shortens a TTL, so the object may outlast its session. */
function isSession(fields, now) {
  return wasSession(fields) && now < endOf(fields) + slack(fields.maxIdle);
}

function sessionOf(fields) {
  const { isPersistent, ...settings } = JSON.parse(fields.cookie);
  const lifetime = isPersistent
    ? { originalMaxAge: fields.maxIdle, expires: new Date(Math.min(endOf(fields), DATE_MAX)).toISOString() }
    : { originalMaxAge: null, expires: null };
  const attributes = Object.entries(fields)
    .filter(([name]) => name.startsWith(ATTRIBUTE))
    .map(([name, json]) => [name.slice(ATTRIBUTE.length), JSON.parse(json)]);
  return { ...Object.fromEntries(attributes), cookie: { ...settings, ...lifetime } };
}

function cookieFields({ cookie }, defaultMaxIdle, now) {
  const { originalMaxAge, expires, maxAge, ...settings } = JSON.parse(JSON.stringify(cookie ?? {}));
  const age = [originalMaxAge, maxAge, Date.parse(expires) - now].find(Number.isFinite);
  return { cookie: JSON.stringify({ ...settings, isPersistent: age !== undefined }), maxIdle: age ?? defaultMaxIdle };
}

/** Leaves out the ID that the `all` of other stores adds to a session, since the store must not show it. */
function attributeFields(session, hash) {
  const fields = Object.entries(session)
    .filter(([name, value]) => name !== 'cookie' && !(name === 'id' && hashOf(String(value)) === hash))
    .map(([name, value]) => [ATTRIBUTE + name, JSON.stringify(value)]);
  return Object.fromEntries(fields.filter(([, json]) => json !== undefined));
}

/**
 * Returns the fields that turn those that a request knows into those that it wants, with null for each to remove.
 * Without `attributes`, the attributes stay as they are.
 */
function changesOf(known, { cookie, maxIdle, attributes }, now) {
  const fields = {};
  if (known.created === undefined) fields.created = now;
  if (known.cookie !== cookie) fields.cookie = cookie;
  // express-session measures originalMaxAge anew on each request, and may lose some milliseconds. That is no change.
  if (!(Math.abs(known.maxIdle - maxIdle) < Math.min(1000, slack(maxIdle)))) fields.maxIdle = maxIdle;
  for (const name of Object.keys(attributes ? { ...known, ...attributes } : {})) {
    if (name.startsWith(ATTRIBUTE) && attributes[name] !== known[name]) fields[name] = attributes[name] ?? null;
  }
  return fields;
}

/**
 * Returns the time of access that a job's session stands for, or undefined if its save is an access. As with
 * connect-redis, the cookie's `expires` says when such a session ends, so a job does not keep it alive by saving it.
 */
function accessOf({ cookie, req }, maxIdle) {
  const expires = new Date(cookie?.expires ?? NaN).getTime();
  return req?.headers || Number.isNaN(expires) ? undefined : expires - maxIdle;
}

/** Tells whether a job has set another time of access than the one that it has read. */
function isAccessSet(known, { accessed }) {
  return accessed !== undefined && !(Math.abs(accessed - known.accessed) < 1);
}

/** Returns the fields with which a save makes these changes and records its access, or undefined if none is due. */
function patchOf(known, changes, wanted, now) {
  const isChanged = Object.keys(changes).length > 0;
  if (isAccessSet(known, wanted)) return { ...changes, accessed: wanted.accessed };
  if (wanted.accessed !== undefined) return isChanged ? changes : undefined;
  return isChanged || !(now < known.accessed + slack(wanted.maxIdle)) ? { ...changes, accessed: now } : undefined;
}

function patched(known, fields) {
  return Object.fromEntries(Object.entries({ ...known, ...fields }).filter(([, value]) => value !== null));
}

module.exports = {
  accessOf, attributeFields, changesOf, cookieFields, endOf, hashOf, isAccessSet, isSession, patched, patchOf,
  sessionOf, ttlSecondsOf, wasSession, TTL_SECONDS_MAX,
};
