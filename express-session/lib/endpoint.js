'use strict';

const https = require('node:https');

const CONNECTIONS_MAX = 32;
const HASTY_HANDSHAKE_MILLIS = 1_000;

/**
 * Holds the connections to one address, which may lead to several nodes.
 *
 * After a timeout or a broken connection the endpoint is suspect until its next response. It then has no idle
 * connections, since these may be dead too, and takes one request at a time, which is called a probe.
 */
class Endpoint {
  url;
  /** The number of requests in progress. */
  active = 0;
  /** The time of the last attempt that gave no result. */
  failed = -Infinity;
  isSuspect = false;
  #isProbing = false;
  #failedProbes = 0;
  #trust;
  #agent;

  constructor(address, trust) {
    this.url = urlOf(address);
    this.#trust = trust;
  }

  get hasRoom() {
    return this.active < CONNECTIONS_MAX && !(this.isSuspect && this.#isProbing);
  }

  /**
   * Resolves with `{ status, headers, body }` or `{ error }`. An attempt that `isShortened` by its call's deadline says
   * nothing about the endpoint when its time is up.
   */
  async exchange(request, { millis, isShortened, isRetry }) {
    const isProbe = this.isSuspect;
    this.active++;
    if (isProbe) this.#isProbing = true;
    // The next connection may reach another node, so after a failure a slow handshake is given up early. Every fourth
    // probe waits for it, since the network itself may be slow.
    const isHasty = (isProbe || isRetry) && this.#failedProbes % 4 !== 3;
    try {
      const response = await this.#request(request, millis, isHasty ? HASTY_HANDSHAKE_MILLIS : Infinity);
      this.isSuspect = false;
      this.#failedProbes = 0;
      return response;
    } catch (error) {
      if (!(isShortened && error.millis === millis)) {
        if (isProbe) this.#failedProbes++;
        this.isSuspect = true;
        this.failed = performance.now();
        this.#closeIdleConnections();
      }
      return { error };
    } finally {
      this.active--;
      if (isProbe) this.#isProbing = false;
    }
  }

  /** A timeout closes the connection, which tells the node that the request is given up. */
  #request({ method, path, headers, body }, millis, handshakeMillis) {
    const timers = [];
    return new Promise((resolve, reject) => {
      const options = { method, headers: { ...headers, 'Stator-Timeout': `${millis}ms` }, agent: this.#currentAgent() };
      const outgoing = https.request(this.url + path, options, (response) => {
        const { statusCode: status, headers } = response;
        const chunks = [];
        response.on('data', (chunk) => chunks.push(chunk)).on('error', reject);
        response.on('end', () => resolve({ status, headers, body: Buffer.concat(chunks) }));
      });
      const giveUp = (millis) => {
        reject(Object.assign(new Error(`no response within ${millis} ms`), { millis }));
        outgoing.destroy();
      };
      timers.push(setTimeout(giveUp, millis, millis));
      if (handshakeMillis < millis) {
        timers.push(setTimeout(() => outgoing.socket?.authorized || giveUp(handshakeMillis), handshakeMillis));
      }
      outgoing.on('error', reject).end(body);
    }).finally(() => timers.forEach(clearTimeout));
  }

  /** Other CAs get another agent, so that no connection or TLS session outlasts the CA that has verified it. */
  #currentAgent() {
    const secureContext = this.#trust(this.isSuspect);
    if (this.#agent?.options.secureContext !== secureContext) {
      if (this.#agent) this.#agent.maxFreeSockets = 0;
      this.#closeIdleConnections();
      this.#agent = new https.Agent({ secureContext, keepAlive: true, maxSockets: CONNECTIONS_MAX });
    }
    return this.#agent;
  }

  #closeIdleConnections() {
    for (const socket of Object.values(this.#agent?.freeSockets ?? {}).flat()) socket.destroy();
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

module.exports = { Endpoint };
