'use strict';

// Converts between a session and the fields of its object, and decides what a save writes. Pure.
//
// created         when the session began; written once, so that no later save can undo a logout
// accessed        when a request last renewed the session
// maxIdle         for how long the session may be unused
// cookie          the settings of the cookie, as JSON in a string
// attribute:NAME  an attribute, as JSON in a string, since a patch would merge nested objects
//
// All times are milliseconds.

const ATTRIBUTE = 'attribute:';
const TTL_SECONDS_MAX = 3650 * 86_400;

/** An unchanged session is not renewed for so long, and lasts that much longer to make up for it. */
const slack = (maxIdle) => maxIdle / 30;

/** A renewal never shortens a TTL, so the object may outlast its session. */
function isSession({ created, accessed, maxIdle, cookie }, now) {
  return created !== undefined && cookie !== undefined && now < accessed + maxIdle + slack(maxIdle);
}

function sessionOf(fields) {
  const { isPersistent, ...settings } = JSON.parse(fields.cookie);
  const lifetime = isPersistent
    ? { originalMaxAge: fields.maxIdle, expires: new Date(fields.accessed + fields.maxIdle).toISOString() }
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

function attributeFields(session) {
  const fields = Object.entries(session)
    .filter(([name]) => name !== 'cookie')
    .map(([name, value]) => [ATTRIBUTE + name, JSON.stringify(value)]);
  return Object.fromEntries(fields.filter(([, json]) => json !== undefined));
}

/**
 * Returns the patch that turns the fields that a request knows into those that it wants, or undefined if none is due.
 * Without `attributes`, the patch leaves them as they are.
 */
function patchOf(known, { cookie, maxIdle, attributes }, now) {
  const fields = {};
  if (known.created === undefined) fields.created = now;
  if (known.cookie !== cookie) fields.cookie = cookie;
  // express-session measures originalMaxAge anew on each request, and may lose some milliseconds. That is no change.
  if (!(Math.abs(known.maxIdle - maxIdle) < Math.min(1000, slack(maxIdle)))) fields.maxIdle = maxIdle;
  for (const name of Object.keys(attributes ? { ...known, ...attributes } : {})) {
    if (name.startsWith(ATTRIBUTE) && attributes[name] !== known[name]) fields[name] = attributes[name] ?? null;
  }
  if (Object.keys(fields).length === 0 && now < known.accessed + slack(maxIdle)) return undefined;
  const ttlSeconds = Math.min(Math.ceil((maxIdle + slack(maxIdle)) / 1000), TTL_SECONDS_MAX);
  return { fields: { ...fields, accessed: now }, ttlSeconds };
}

function patched(known, { fields }) {
  return Object.fromEntries(Object.entries({ ...known, ...fields }).filter(([, value]) => value !== null));
}

module.exports = { attributeFields, cookieFields, isSession, patched, patchOf, sessionOf };
