'use strict';

const { randomInt, randomUUID } = require('node:crypto');
const { setTimeout: sleep } = require('node:timers/promises');
const { Pool } = require('./pool.js');
const { trustOf } = require('./trust.js');

const ATTEMPTS_MAX = 16;
const NODE_TIMEOUT_MILLIS_MAX = 10_000;
const PROBLEMS = 'https://stator.dev/problems/';
const LAST_WRITE_WINS = 'sessions need a store with conflictResolution: Siblings, and this one has LastWriteWins';

/** A request has failed. The error has no `code`, since express-session takes ENOENT for a missing session. */
class StatorError extends Error {
  name = 'StatorError';

  constructor(message, { isRefusal = false, problem, ...options } = {}) {
    super(`Stator: ${message}`, options);
    this.isRefusal = isRefusal;
    this.problem = problem;
  }
}

/**
 * Sends requests to the endpoints in turn, and repeats them until a node gives a result. Only a node's response counts
 * (docs/operate/GATEWAY.md). A deadline is a time of `performance.now()`.
 *
 * The store counts as down once a request has failed and none has had a result for half of the timeout. Until the next
 * result, a request then tries each endpoint at most once, within a quarter of the timeout.
 */
class Client {
  #pool;
  #headers;
  #timeout;
  #lastResult = -Infinity;

  constructor({ endpoints, ca, caFile, headers, timeout }) {
    this.#pool = new Pool(endpoints, trustOf({ ca, caFile }));
    this.#headers = headers;
    this.#timeout = timeout;
  }

  get isDown() {
    return this.#pool.isDown;
  }

  /** Fails unless a node responds, and its store takes patches. */
  async check() {
    const deadline = performance.now() + this.#timeout;
    const isResult = ({ status, json }) => status === 200 && json?.settings?.conflictResolution;
    const { json } = await this.#send({ method: 'GET', path: '/v1/store', isResult }, deadline);
    if (json.settings.conflictResolution === 'LastWriteWins') throw new StatorError(LAST_WRITE_WINS);
  }

  get(key, deadline) {
    return this.#send(keyRequest('GET', key, [200, 300, 404]), deadline);
  }

  /** Sets fields, removes those that are null, and renews the others unless the scope is `fields`. */
  patch(key, { fields, ttlSeconds, scope = 'object', writeId }, deadline) {
    const headers = {
      'Content-Type': 'application/merge-patch+json',
      'Stator-Ttl': `${ttlSeconds}s`,
      'Stator-Ttl-Scope': scope,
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

  /** Yields the pages of the keys with a prefix, as `{ key, json }`. Each page gets a new deadline. */
  async *list(prefix, newDeadline) {
    const isResult = ({ status, headers, body }) => status === 200 && headers['stator-page-bytes'] === `${body.length}`;
    let after;
    do {
      const cursor = after === undefined ? '' : `&after=${encodeURIComponent(after)}`;
      const path = `/v1/keys?prefix=${encodeURIComponent(prefix)}&values=true${cursor}`;
      const { headers, body } = await this.#send({ method: 'GET', path, isResult }, newDeadline());
      if (headers['stator-incomplete']) {
        throw new StatorError(`the list of keys is incomplete; start or upgrade ${headers['stator-incomplete']}`);
      }
      const lines = String(body).split('\n').filter(Boolean).map((line) => JSON.parse(line));
      after = lines.at(-1)?.after;
      yield lines
        .filter(({ key, versions }) => key && versions?.length === 1 && versions[0].fields)
        .map(({ key, versions }) => ({ key, json: jsonOf(Buffer.from(versions[0].value, 'base64')) }));
    } while (after !== undefined);
  }

  async #send(request, deadline) {
    const begun = performance.now();
    const end = () => (this.#pool.isDown ? Math.min(deadline, begun + this.#timeout / 4) : deadline);
    // An attempt without time to finish would only cost a connection, and under overload every attempt would be one.
    const lastStart = deadline - this.#timeout / 10;
    let failure, cause;
    for (let attempt = 1; attempt <= ATTEMPTS_MAX && performance.now() < Math.min(lastStart, end()); attempt++) {
      const turn = { deadline: lastStart, isRetry: attempt > 1 };
      const response = await this.#pool.run((endpoint) => this.#attempt(endpoint, request, turn, end()), turn);
      if (!response) {
        failure ??= this.#pool.isDown ? ' at once, since the store is down' : ': no connection was free in time';
        break;
      }
      if (request.isResult(response)) return response;

      const reason = `${response.url}: ${describe(response)}`;
      if (isRefusal(response)) {
        const problem = isProblem(response) ? response.json.type.slice(PROBLEMS.length) : undefined;
        throw new StatorError(`${request.method} was refused by ${reason}`, { isRefusal: true, problem });
      }
      [failure, cause] = [`, last at ${reason}`, response.error];
      if (attempt >= this.#pool.size) {
        const pause = 1000 * Number(response.headers?.['retry-after']) || randomInt(Math.min(10 << attempt, 500));
        if (this.#pool.isDown || performance.now() + pause >= lastStart) break;
        await sleep(pause);
      }
    }
    if (performance.now() > this.#lastResult + this.#timeout / 2) this.#pool.isDown = true;
    failure ??= ': earlier requests of the session have used up the time';
    throw new StatorError(`${request.method} failed${failure}`, { cause });
  }

  /** The attempt's share of the timeout begins here, after its wait for a connection. */
  async #attempt(endpoint, request, { isRetry }, deadline) {
    const share = (divisor) => Math.min(this.#timeout / divisor, NODE_TIMEOUT_MILLIS_MAX);
    const millis = Math.ceil(Math.max(1, Math.min(share(isRetry ? 2 : 4), deadline - performance.now())));
    const headers = { ...this.#headers, ...request.headers };
    const isShortened = millis < share(5);
    const outcome = await endpoint.exchange({ ...request, headers }, { millis, isShortened, isRetry });
    const response = { ...outcome, url: endpoint.url, json: outcome.body && jsonOf(outcome.body) };
    if (request.isResult(response) || isRefusal(response)) {
      this.#lastResult = performance.now();
      this.#pool.isDown = false;
    } else if (!response.error) {
      endpoint.failed = performance.now();
    }
    return response;
  }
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
  if (error?.code === 'UNABLE_TO_VERIFY_LEAF_SIGNATURE') return `${error.message}: set caFile to the store's ca.crt`;
  if (error) return error.message || error.code;
  if (!isProblem(response)) return `something other than a node answered, with ${status}`;
  return json.type === `${PROBLEMS}last-write-wins` ? LAST_WRITE_WINS : `${status} ${json.detail}`;
}

module.exports = { Client, StatorError };
