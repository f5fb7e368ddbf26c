import { SessionData, Store } from 'express-session';

export interface StatorStoreOptions {
  /** The store's Service, its nodes, or a gateway, as `https://HOST:PORT`. Commas or spaces separate several. */
  endpoints: string | readonly string[];
  /** The content of the store's `ca.crt`. The default is the CAs that Node.js trusts. */
  ca?: string | Buffer | undefined;
  /** Headers for every request, such as the `Authorization` that a gateway asks for. */
  headers?: Readonly<Record<string, string>> | undefined;
  /** The key of a session is this prefix and the SHA-256 of its ID. The default is `express-session:`. */
  prefix?: string | undefined;
  /** A session whose cookie has no `maxAge` ends after so many milliseconds without a request. The default is a day. */
  maxIdle?: number | undefined;
  /** A call fails after so many milliseconds, including all retries. The default is 10,000. */
  timeout?: number | undefined;
}

/** Keeps the sessions of express-session in a Stator store. It connects on demand, and needs no closing. */
export class StatorStore extends Store {
  constructor(options: StatorStoreOptions);
  /** Rejects if no node responds, or if the store has LastWriteWins and so cannot hold sessions. */
  check(): Promise<void>;
  get(id: string, callback: (error: Error | null, session?: SessionData | null) => void): void;
  set(id: string, session: SessionData, callback?: (error: Error | null) => void): void;
  touch(id: string, session: SessionData, callback?: (error: Error | null) => void): void;
  destroy(id: string, callback?: (error: Error | null) => void): void;
}
