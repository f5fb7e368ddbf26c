'use strict';

const { X509Certificate } = require('node:crypto');
const { readFileSync } = require('node:fs');
const { resolve } = require('node:path');
const { createSecureContext } = require('node:tls');

const REREAD_MILLIS = 1_000;

/**
 * Returns a function that gives the TLS context for a request, which is the same object until the CAs change.
 *
 * The function reads `caFile` again once a second, and at once if its argument says that a connection has failed. It
 * does not watch the file, since a watch misses the swap of a symbolic link by which Kubernetes updates a Secret.
 */
function trustOf({ ca, caFile }) {
  if (caFile === undefined) {
    if (ca !== undefined && !String(ca).includes('-----BEGIN CERTIFICATE-----')) {
      throw new TypeError('Stator: ca must be a certificate in PEM; the option caFile takes the path of one');
    }
    const context = createSecureContext({ ca });
    return () => context;
  }
  if (ca !== undefined) throw new TypeError('Stator: set either ca or caFile, and not both');

  const path = caFile instanceof URL ? caFile : resolveOption(caFile);
  let pem, context, readAt;
  function read() {
    readAt = performance.now();
    const bytes = readFileSync(path);
    const content = new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : 'utf-8').decode(bytes); // drops a byte-order mark
    if (content !== pem) [pem, context] = [content, contextOf(content)];
  }
  try {
    read();
  } catch (cause) {
    throw new TypeError(`Stator: cannot use the caFile ${path}: ${cause.message}`, { cause });
  }
  return (hasFailed) => {
    try {
      if (hasFailed || performance.now() >= readAt + REREAD_MILLIS) read();
    } catch {
      // The file is missing or incomplete while it is replaced, so the last good CAs stay.
    }
    return context;
  };
}

function resolveOption(caFile) {
  if (typeof caFile === 'string' && !caFile.includes('-----BEGIN')) return resolve(caFile);
  throw new TypeError('Stator: caFile must be a path; the option ca takes the content of a certificate');
}

/** Parses each certificate, since `createSecureContext` silently ignores one that is incomplete. */
function contextOf(pem) {
  const certificates = pem.match(/^(-----BEGIN[^]*?(-----END.*-----|(?![^]))|-[-A-Z]*(?![^]))/gm) ?? [];
  if (certificates.length === 0) throw new Error('it has no certificate in PEM');
  for (const block of certificates) if (!block.includes('PRIVATE KEY')) new X509Certificate(block);
  return createSecureContext({ ca: pem });
}

module.exports = { trustOf };
