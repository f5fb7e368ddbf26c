'use strict';

const { randomInt } = require('node:crypto');
const { Endpoint } = require('./endpoint.js');

const AVOID_FAILED_MILLIS = 5_000;
const DOWN_MILLIS = 5_000;
const AWAIT_PROBE_MILLIS = 250;

/**
 * Gives each attempt to an endpoint that has room for it. All attempts wait in one queue, so a silent endpoint delays
 * only those that it has taken. The earliest deadline comes first, so under overload the calls that have begun finish.
 */
class Pool {
  #endpoints;
  #queue = [];
  #timer;
  #lastBegun = -Infinity;
  #downUntil = -Infinity;

  constructor(endpoints, trust) {
    const addresses = [endpoints ?? []].flat().flatMap((list) => String(list).split(/[\s,]+/)).filter(Boolean);
    if (addresses.length === 0) {
      throw new TypeError('Stator: endpoints must name a store, such as https://sessions:8443');
    }
    this.#endpoints = addresses.map((address) => new Endpoint(address, trust));
    this.#endpoints.push(...this.#endpoints.splice(0, randomInt(addresses.length)));
  }

  get size() {
    return this.#endpoints.length;
  }

  /** While the store is down, attempts wait only for one that has just begun, and may show that the store is back. */
  get isDown() {
    return performance.now() < this.#downUntil;
  }

  set isDown(isDown) {
    this.#downUntil = isDown ? performance.now() + DOWN_MILLIS : -Infinity;
    this.#dispatch();
  }

  /** Resolves with the result of `attempt(endpoint)`, or with undefined if no endpoint has room before the deadline. */
  run(attempt, { deadline, isRetry }) {
    return new Promise((resolve) => {
      const place = this.#queue.findLastIndex((other) => other.deadline <= deadline) + 1;
      this.#queue.splice(place, 0, { attempt, deadline, isRetry, resolve });
      if (place === 0) this.#dispatch();
    });
  }

  #dispatch() {
    clearTimeout(this.#timer);
    while (this.#queue.length > 0) {
      const next = this.#queue[0];
      const now = performance.now();
      const endpoint = now < next.deadline && this.#choose(next.isRetry, now);
      const patience = Math.min(next.deadline, this.isDown ? this.#lastBegun + AWAIT_PROBE_MILLIS : Infinity) - now;
      if (!endpoint && patience > 0) {
        this.#timer = setTimeout(() => this.#dispatch(), Math.min(patience, DOWN_MILLIS));
        return;
      }
      this.#queue.shift();
      if (endpoint) this.#lastBegun = now;
      next.resolve(endpoint ? next.attempt(endpoint).finally(() => this.#dispatch()) : undefined);
    }
  }

  /**
   * Prefers the least busy endpoint, and takes equal ones in turn. While any endpoint is sound, one that has failed
   * lately gets no attempt, and a suspect one gets no retry. Otherwise the earliest to fail comes first.
   */
  #choose(isRetry, now) {
    const forgotten = now - AVOID_FAILED_MILLIS;
    const rank = ({ failed }) => Math.max(failed, forgotten);
    const isSound = ({ failed, isSuspect }) => failed <= forgotten && !isSuspect;
    const mayProbe = ({ failed }) => failed <= forgotten && !isRetry;
    const hasSound = this.#endpoints.some(isSound);
    const [best] = this.#endpoints
      .filter((endpoint) => endpoint.hasRoom && (!hasSound || isSound(endpoint) || mayProbe(endpoint)))
      .sort((a, b) => (isRetry && a.isSuspect - b.isSuspect) || rank(a) - rank(b) || a.active - b.active);
    if (best) this.#endpoints = [...this.#endpoints.filter((endpoint) => endpoint !== best), best];
    return best;
  }
}

module.exports = { Pool };
