import { type Clock, type Disk, reportIfProgrammingError } from '@streambus/runtime';
import type { SendRequest } from '../http/http.ts';

export interface Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** Set for temporary credentials. */
  readonly sessionToken?: string;
  /** Unix time in milliseconds. */
  readonly expiresMs?: number;
}

/** Fetches credentials on every call. Returns undefined if this source is not configured. */
export type CredentialSource = () => Promise<Credentials | undefined>;

export interface CredentialPorts {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly send: SendRequest;
  /** Aborted when the store is closed. */
  readonly signal: AbortSignal;
  /** Such as `process.env`. */
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** Credentials are renewed this long before they expire, so that no request is signed with old ones. */
const renewBeforeMs = 5 * 60_000;
/** Credentials that have not expired are reloaded at most this often. */
const minReloadIntervalMs = 10_000;

/** Caches the credentials of a source. Temporary ones stay in use until they are replaced, expire or are rejected. */
export class CachedCredentials {
  readonly #source: CredentialSource;
  readonly #clock: Clock;
  #cached: { readonly credentials: Credentials | undefined } | undefined;
  #loading: Promise<Credentials | undefined> | undefined;
  #renewAtMs = Number.POSITIVE_INFINITY;
  #loadedMs = 0;

  constructor(source: CredentialSource, clock: Clock) {
    this.#source = source;
    this.#clock = clock;
  }

  get(): Promise<Credentials | undefined> {
    if (this.#cached !== undefined && this.#clock.wallTimeMs() < this.#renewAtMs)
      return Promise.resolve(this.#cached.credentials);
    this.#loading ??= this.#load().finally(() => {
      this.#loading = undefined;
    });
    const unexpired = this.#unexpired();
    if (unexpired === undefined) return this.#loading;
    // The renewal is early, so requests neither wait for it nor fail with it.
    this.#loading.catch(reportIfProgrammingError);
    return Promise.resolve(unexpired);
  }

  /** Called when the store has rejected these credentials as expired or unknown. */
  invalidate(credentials: Credentials | undefined): void {
    if (this.#cached?.credentials === credentials) this.#cached = undefined;
  }

  /** Called when the store has denied a request, since the source may have new credentials by now. */
  scheduleRefresh(credentials: Credentials | undefined): void {
    const isDue = this.#clock.monotonicMs() - this.#loadedMs >= minReloadIntervalMs;
    if (isDue && this.#cached?.credentials === credentials) this.#renewAtMs = Number.NEGATIVE_INFINITY;
  }

  #unexpired(): Credentials | undefined {
    const credentials = this.#cached?.credentials;
    return this.#clock.wallTimeMs() < (credentials?.expiresMs ?? 0) ? credentials : undefined;
  }

  async #load(): Promise<Credentials | undefined> {
    this.#loadedMs = this.#clock.monotonicMs();
    const retryAtMs = (): number => this.#clock.wallTimeMs() + minReloadIntervalMs;
    try {
      const credentials = (await this.#source()) ?? this.#unexpired();
      this.#cached = { credentials };
      this.#renewAtMs = Math.max((credentials?.expiresMs ?? Number.POSITIVE_INFINITY) - renewBeforeMs, retryAtMs());
      return credentials;
    } catch (thrown) {
      this.#renewAtMs = Math.min(this.#unexpired()?.expiresMs ?? 0, retryAtMs());
      throw thrown;
    }
  }
}
