'use strict';

const { randomInt, randomUUID } = require('node:crypto');
const https = require('node:https');
const { text } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');
const { createSecureContext } = require('node:tls');

const ATTEMPTS_MAX = 16;
const NODE_TIMEOUT_MILLIS_MAX = 10_000;
const AVOID_FAILED_MILLIS = 5_000;
const PROBLEMS = 'https://stator.dev/problems/';
const LAST_WRITE_WINS = 'sessions need a store with conflictResolution: Siblings, and this one has LastWriteWins';

/** A request has failed. The error has no `code`, since express-session takes ENOENT for a missing session. */
class StatorError extends Error {
  name = 'StatorError';

  constructor(message, { isRefusal = false, ...options } = {}) {
    super(`Stator: ${message}`, options);
    this.isRefusal = isRefusal;
  }
}

/**
 * Sends requests to the endpoints in turn, and repeats them until a node gives a result. Only a node's response counts
 * (docs/GATEWAY.md). A deadline is a time of `performance.now()`.
 */
class Client {
  #endpoints;
  #headers;
  #timeout;
  #pooled;
  #unpooled;

  constructor({ endpoints, ca, headers, timeout }) {
    const addresses = [endpoints ?? []].flat().flatMap((list) => String(list).split(/[\s,]+/)).filter(Boolean);
    if (addresses.length === 0) {
      throw new TypeError('Stator: endpoints must name a store, such as https://sessions:8443');
    }
    if (ca !== undefined && !String(ca).includes('-----BEGIN CERTIFICATE-----')) {
      throw new TypeError("Stator: ca must be a certificate in PEM, such as readFileSync('ca.crt')");
    }
    this.#endpoints = addresses.map((address) => ({ url: urlOf(address), failed: -Infinity }));
    this.#endpoints.push(...this.#endpoints.splice(0, randomInt(addresses.length)));
    this.#headers = headers;
    this.#timeout = timeout;
    const secureContext = createSecureContext({ ca });
    this.#pooled = new https.Agent({ secureContext, keepAlive: true });
    this.#unpooled = new https.Agent({ secureContext });
  }

  /** Fails unless a node responds, and its store takes patches. */
  async check(deadline) {
    const isResult = ({ status, json }) => status === 200 && json?.settings?.conflictResolution;
    const { json } = await this.#send({ method: 'GET', path: '/v1/store', isResult }, deadline);
    if (json.settings.conflictResolution === 'LastWriteWins') throw new StatorError(LAST_WRITE_WINS);
  }

  get(key, deadline) {
    return this.#send(keyRequest('GET', key, [200, 300, 404]), deadline);
  }

  /** Sets fields, removes those that are null, and renews the others. */
  patch(key, { fields, ttlSeconds, writeId }, deadline) {
    const headers = {
      'Content-Type': 'application/merge-patch+json',
      'Stator-Ttl': `${ttlSeconds}s`,
      'Stator-Ttl-Scope': 'object',
      'Stator-Write-Id': writeId,
    };
    return this.#send({ ...keyRequest('PATCH', key, [204]), headers, body: JSON.stringify(fields) }, deadline);
  }

  touch(key, expires, deadline) {
    return this.#send({ ...keyRequest('POST', key, [204, 404]), headers: { 'Stator-Expires': expires } }, deadline);
  }

  delete(key, context, deadline) {
    const headers = { 'Stator-Context': context, 'Stator-Write-Id': randomUUID(), 'Stator-Retry': 'true' };
    return this.#send({ ...keyRequest('DELETE', key, [204]), headers }, deadline);
  }

  async #send(request, deadline) {
    let failure = 'earlier requests of the session have used up the time';
    let agent = this.#pooled;
    let cause;
    for (let attempt = 1; attempt <= ATTEMPTS_MAX && performance.now() < deadline; attempt++) {
      const endpoint = this.#nextEndpoint();
      const share = this.#timeout / (attempt === 1 ? 4 : 2);
      const millis = Math.ceil(Math.max(1, Math.min(share, deadline - performance.now(), NODE_TIMEOUT_MILLIS_MAX)));
      const response = await this.#exchange(endpoint.url, request, agent, millis).catch((error) => ({ error }));
      if (request.isResult(response)) return response;

      cause = response.error;
      failure = `${endpoint.url}: ${describe(response)}`;
      if (isRefusal(response)) {
        throw new StatorError(`${request.method} was refused by ${failure}`, { isRefusal: true });
      }
      endpoint.failed = performance.now();
      // Behind one address, the other idle connections may lead to the same silent node.
      agent = response.error ? this.#unpooled : this.#pooled;
      if (attempt >= this.#endpoints.length) {
        const pause = 1000 * Number(response.headers?.['retry-after']) || randomInt(Math.min(10 << attempt, 500));
        if (performance.now() + pause >= deadline) break;
        await sleep(pause);
      }
    }
    throw new StatorError(`${request.method} failed, last at ${failure}`, { cause });
  }

  /** Endpoints that have failed lately come last, and among them the latest to fail. */
  #nextEndpoint() {
    const forgotten = performance.now() - AVOID_FAILED_MILLIS;
    const rank = ({ failed }) => Math.max(failed, forgotten);
    const next = this.#endpoints.reduce((best, other) => (rank(other) < rank(best) ? other : best));
    this.#endpoints = [...this.#endpoints.filter((endpoint) => endpoint !== next), next];
    return next;
  }

  /** The timeout closes the connection, which tells the node that the request is given up. */
  async #exchange(url, { method, path, headers, body }, agent, millis) {
    const signal = AbortSignal.timeout(millis);
    const all = { ...this.#headers, ...headers, 'Stator-Timeout': `${millis}ms` };
    try {
      const response = await new Promise((resolve, reject) => {
        https.request(url + path, { method, headers: all, agent, signal }, resolve).on('error', reject).end(body);
      });
      return { status: response.statusCode, headers: response.headers, json: jsonOf(await text(response)) };
    } catch (error) {
      throw signal.aborted ? new Error(`no response within ${millis} ms`) : error;
    }
  }
}

function urlOf(address) {
  const full = address.includes('://') ? address : `https://${address}`;
  const url = URL.canParse(full) ? new URL(full) : undefined;
  if (url?.protocol !== 'https:' || url.username || url.password || url.search || url.hash) {
    throw new TypeError('Stator: an endpoint must have the form https://HOST:PORT, with a path at most');
  }
  const port = url.port || (/^[^/]*\/\/[^/]*:443(\/|$)/.test(full) ? 443 : 8443); // URL drops the port 443
  return `https://${url.hostname}:${port}${url.pathname.replace(/(\/v1)?\/*$/, '')}`;
}

function keyRequest(method, key, statuses) {
  const isResult = ({ status, headers }) => statuses.includes(status) && 'stator-context' in headers;
  return { method, path: `/v1/keys?key=${encodeURIComponent(key)}`, isResult };
}

function jsonOf(body) {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
}

function isProblem({ json }) {
  return String(json?.type).startsWith(PROBLEMS);
}

/** Tells whether a further attempt would fail too. */
function isRefusal(response) {
  const { status } = response;
  return isProblem(response)
    ? status === 507 || (status < 500 && status !== 408 && status !== 429)
    : [400, 401, 403, 413, 414, 431].includes(status);
}

function describe(response) {
  const { error, status, json } = response;
  if (error?.code === 'UNABLE_TO_VERIFY_LEAF_SIGNATURE') return `${error.message}: set ca to the store's ca.crt`;
  if (error) return error.message || error.code;
  if (!isProblem(response)) return `something other than a node answered, with ${status}`;
  return json.type === `${PROBLEMS}last-write-wins` ? LAST_WRITE_WINS : `${status} ${json.detail}`;
}

module.exports = { Client, StatorError };
