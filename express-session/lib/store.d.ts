import { SessionData, Store } from 'express-session';

/** A user's ID. `42` and `'42'` are the same user, and a value such as an ObjectId counts as its JSON. */
export type StatorUser = string | number | bigint | { toJSON(): string | number };

export interface StatorStoreOptions {
  /** The store's Service, its nodes, or a gateway, as `https://HOST:PORT`. Commas or spaces separate several. */
  endpoints: string | readonly string[];
  /** The path of the store's `ca.crt`, which is followed when it changes. The default is the CAs of Node.js. */
  caFile?: string | URL | undefined;
  /** The content of the store's `ca.crt`, in place of `caFile`. A rotation of the CA then needs a restart. */
  ca?: string | Buffer | undefined;
  /** Headers for every request, such as the `Authorization` that a gateway asks for. */
  headers?: Readonly<Record<string, string>> | undefined;
  /** The key of a session is this prefix and the SHA-256 of its ID. The default is `express-session:`. */
  prefix?: string | undefined;
  /** A session whose cookie has no `maxAge` ends after so many milliseconds without a request. The default is a day. */
  maxIdle?: number | undefined;
  /** A call fails after so many milliseconds, including all retries. The default is 10,000. */
  timeout?: number | undefined;
  /** Returns the user of a session, if it has one, for `destroyAllOf`. It gets the session as JSON has kept it. */
  userOf?: ((session: SessionData & Record<string, any>) => StatorUser | null | undefined | false) | undefined;
}

/**
 * Keeps the sessions of express-session in a Stator store. It connects on demand, and needs no closing. A method that
 * gets no callback returns a promise.
 */
export class StatorStore extends Store {
  constructor(options: StatorStoreOptions);
  /** Rejects if no node responds, or if the store has LastWriteWins and so cannot hold sessions. */
  check(): Promise<void>;
  check(callback: (error: Error | null) => void): void;
  get(id: string): Promise<SessionData | null>;
  get(id: string, callback: (error: Error | null, session?: SessionData | null) => void): void;
  load(id: string): Promise<SessionData | undefined>;
  load(id: string, callback: (error: Error | null, session?: SessionData) => void): void;
  set(id: string, session: SessionData): Promise<void>;
  set(id: string, session: SessionData, callback?: (error: Error | null) => void): void;
  touch(id: string, session: SessionData): Promise<void>;
  touch(id: string, session: SessionData, callback?: (error: Error | null) => void): void;
  destroy(id: string): Promise<void>;
  destroy(id: string, callback?: (error: Error | null) => void): void;
  regenerate(request: Parameters<Store['regenerate']>[0]): Promise<void>;
  regenerate(request: Parameters<Store['regenerate']>[0], callback: (error: Error | null) => void): void;
  /** Returns the live sessions of the prefix. They have no IDs, since the store keeps only hashes of these. */
  all(): Promise<SessionData[]>;
  all(callback: (error: Error | null, sessions?: SessionData[]) => void): void;
  /** Counts the live sessions of the prefix, for which it reads them all. */
  length(): Promise<number>;
  length(callback: (error: Error | null, length?: number) => void): void;
  /** Ends all sessions of the prefix. */
  clear(): Promise<void>;
  clear(callback?: (error: Error | null) => void): void;
  /** Ends the sessions of a user, apart from the one with the ID `except`, and counts them. It needs `userOf`. */
  destroyAllOf(user: StatorUser, options?: { except?: string | undefined }): Promise<number>;
  destroyAllOf(user: StatorUser, callback: (error: Error | null, count?: number) => void): void;
  destroyAllOf(
    user: StatorUser,
    options: { except?: string | undefined } | undefined,
    callback: (error: Error | null, count?: number) => void,
  ): void;
}
