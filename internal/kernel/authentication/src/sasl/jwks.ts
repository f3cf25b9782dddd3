import { fileURLToPath } from 'node:url';
import {
  type Clock,
  type Disk,
  delay,
  inputError,
  isError,
  type Logger,
  readWholeFile,
  reportIfProgrammingError,
  toError,
  withDeadline,
} from '@streambus/runtime';
import { fetchWithTrustAnchors } from '@streambus/runtime/node';
import type { createLocalJWKSet, FlattenedJWSInput, JSONWebKeySet, JWSHeaderParameters } from 'jose';

type Keys = ReturnType<typeof createLocalJWKSet>;

/** The source of the keys and their refresh interval. */
export interface KeySetOptions {
  /** `file:`, `http:` or `https:`. */
  readonly url: string;
  /** The keys are read again after this time. */
  readonly refreshMs: number;
}

export interface KeySetDependencies {
  readonly clock: Clock;
  readonly files: Disk;
  readonly logger: Logger;
  /** Ends the refreshes. */
  readonly stopping: AbortSignal;
  /** `createLocalJWKSet` of jose. */
  readonly parse: (keys: JSONWebKeySet) => Keys;
}

/** Minimum interval between attempts to fetch the keys. A token with an unknown key triggers an attempt. */
const minIntervalMs = 10_000;

/** While there are no keys, no client can authenticate. */
const minIntervalWithoutKeysMs = 1_000;

const timeoutMs = 10_000;

/** The longest delay of a refresh after a failure. */
const retryMs = 60_000;

/** The public keys of the identity provider (RFC 7517), from a file or URL. */
export class KeySet {
  readonly #options: KeySetOptions;
  readonly #dependencies: KeySetDependencies;
  #keys: Keys | undefined;
  #triedMs = Number.NEGATIVE_INFINITY;
  #reading: Promise<void> | undefined;
  /** Why the last attempt failed. */
  #problem: string | undefined;

  constructor(options: KeySetOptions, dependencies: KeySetDependencies) {
    this.#options = options;
    this.#dependencies = dependencies;
    this.#refreshUntilStopped().catch(reportIfProgrammingError);
  }

  /**
   * Finds the key of a token, as jose asks for it.
   *
   * @throws Error of jose without such a key; Error if the keys cannot be read
   */
  async find(header: JWSHeaderParameters, token: FlattenedJWSInput): Promise<Awaited<ReturnType<Keys>>> {
    if (this.#keys === undefined) await this.#read();
    try {
      return await this.#use(header, token);
    } catch (thrown) {
      if (!isUnknownKey(thrown)) throw thrown;
    }
    // The provider may have changed its keys.
    await this.#read();
    return this.#use(header, token);
  }

  #use(header: JWSHeaderParameters, token: FlattenedJWSInput): ReturnType<Keys> {
    if (this.#keys === undefined) throw new Error(`cannot read the keys in ${this.#options.url}: ${this.#problem}`);
    return this.#keys(header, token).catch(rethrowAsInputError);
  }

  /** Runs on a timer, so that a withdrawn key is dropped even if no client authenticates. */
  async #refreshUntilStopped(): Promise<never> {
    const { clock, stopping } = this.#dependencies;
    const { refreshMs } = this.#options;
    for (;;) {
      await this.#read();
      await delay(clock, this.#problem === undefined ? refreshMs : Math.min(refreshMs, retryMs), stopping);
    }
  }

  /** Keeps the earlier keys if it fails, or if the last attempt was a moment ago. */
  async #read(): Promise<void> {
    if (this.#reading === undefined) {
      const { clock } = this.#dependencies;
      const minMs = this.#keys === undefined ? minIntervalWithoutKeysMs : minIntervalMs;
      if (clock.monotonicMs() - this.#triedMs < minMs) return;
      this.#triedMs = clock.monotonicMs();
      this.#reading = this.#load();
    }
    await this.#reading;
    this.#reading = undefined;
  }

  async #load(): Promise<void> {
    const { url } = this.#options;
    const { logger, parse } = this.#dependencies;
    try {
      const text = url.startsWith('file:') ? await this.#readFile(new URL(url)) : await this.#download(url);
      this.#keys = parse(JSON.parse(text));
      this.#problem = undefined;
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      this.#problem = toError(thrown).message;
      logger.warn({ reason: this.#problem }, 'cannot read the OAuth signing keys');
    }
  }

  async #readFile(url: URL): Promise<string> {
    return Buffer.from(await readWholeFile(this.#dependencies.files, fileURLToPath(url))).toString();
  }

  #download(url: string): Promise<string> {
    const download = async (signal: AbortSignal): Promise<string> => {
      const response = await fetchWithTrustAnchors(url, { signal }).catch(rethrowAsInputError);
      if (!response.ok) throw new Error(`the response is ${response.status}`);
      return await response.text().catch(rethrowAsInputError);
    };
    return withDeadline(download, { clock: this.#dependencies.clock, timeoutMs });
  }
}

/** jose and `fetch` throw TypeError for an unusable token, key or URL, and `fetch` also for a network failure. */
export function rethrowAsInputError(thrown: unknown): never {
  throw inputError(thrown);
}

function isUnknownKey(thrown: unknown): boolean {
  return isError(thrown) && 'code' in thrown && thrown.code === 'ERR_JWKS_NO_MATCHING_KEY';
}
