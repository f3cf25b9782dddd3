import { createHash } from 'node:crypto';
import type { CredentialSources, ReadFile, StoredCredentials } from './load-credentials.ts';

export interface WatchPorts {
  readonly readFile: ReadFile;
  readonly clock: {
    setTimer(delayMs: number, callback: () => void): { cancel(): void };
    nextTurn(callback: () => void): void;
  };
  /**
   * Called when the files contain new credentials. It throws if they are unusable; the previous credentials then stay
   * in use.
   */
  onRenewed(credentials: StoredCredentials): void;
  /** The files have changed, and cannot be used. Called once for each change. */
  onBroken(error: Error): void;
}

/**
 * The polling interval. File system notifications miss some changes: Kubernetes replaces a symlink to the
 * directory, and network file systems send none.
 */
const intervalMs = 2000;

/** Credentials from files that may change. */
export interface WatchedCredentials {
  readonly current: StoredCredentials;
  /** Why the files cannot be used, as long as earlier credentials stay in use. */
  readonly problem: string | undefined;
  close(): void;
}

/** Reads credentials, and again whenever their files change. @throws CredentialsError when they cannot be used now */
export async function watchCredentials(sources: CredentialSources, ports: WatchPorts): Promise<WatchedCredentials> {
  const watch = new CredentialWatch(sources, ports);
  await watch.start();
  return watch;
}

class CredentialWatch implements WatchedCredentials {
  problem: string | undefined;
  readonly #sources: CredentialSources;
  readonly #paths: readonly string[];
  readonly #ports: WatchPorts;
  #current: StoredCredentials | undefined;
  /** The digest of the files when they were last read. */
  #digest = '';
  #timer: { cancel(): void } | undefined;
  #isClosed = false;

  constructor(sources: CredentialSources, ports: WatchPorts) {
    this.#sources = sources;
    this.#paths = [sources.keyStore, sources.trustStore].flatMap((store) =>
      store !== undefined && 'path' in store.from ? [store.from.path] : [],
    );
    this.#ports = ports;
  }

  get current(): StoredCredentials {
    if (this.#current === undefined) throw new Error('the credentials have not been read');
    return this.#current;
  }

  async start(): Promise<void> {
    const files = await this.#readFiles();
    this.#digest = digestOf(files);
    this.#current = await this.#load(files);
    this.#schedule();
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  #schedule(): void {
    if (this.#isClosed || this.#paths.length === 0) return;
    this.#timer = this.#ports.clock.setTimer(intervalMs, () => void this.#look().then(() => this.#schedule()));
  }

  async #look(): Promise<void> {
    const files = await this.#readFiles();
    const digest = digestOf(files);
    if (digest === this.#digest) return;
    this.#digest = digest;
    try {
      const next = await this.#load(files);
      this.problem = undefined;
      // A damaged file may have been restored.
      if (this.#isClosed || isSame(next, this.current)) return;
      this.#ports.onRenewed(next);
      this.#current = next;
    } catch (thrown) {
      const error = thrown instanceof Error ? thrown : new Error(String(thrown));
      this.problem = error.message;
      if (!this.#isClosed) this.#ports.onBroken(error);
    }
  }

  #readFiles(): Promise<readonly PromiseSettledResult<Uint8Array>[]> {
    return Promise.allSettled(this.#paths.map((path) => this.#ports.readFile(path)));
  }

  async #load(files: readonly PromiseSettledResult<Uint8Array>[]): Promise<StoredCredentials> {
    const readFile = async (path: string): Promise<Uint8Array> => {
      const file = files[this.#paths.indexOf(path)];
      if (file?.status === 'fulfilled') return file.value;
      throw file?.reason;
    };
    // Brokers without TLS do not load the parsers of key stores.
    const { loadCredentials } = await import('./load-credentials.ts');
    return loadCredentials(this.#sources, readFile, () => new Promise((next) => this.#ports.clock.nextTurn(next)));
  }
}

function digestOf(files: readonly PromiseSettledResult<Uint8Array>[]): string {
  const hash = createHash('sha256');
  for (const file of files) {
    const content = file.status === 'fulfilled' ? file.value : Buffer.from(String(file.reason));
    hash.update(`${file.status} ${content.length} `).update(content);
  }
  return hash.digest('hex');
}

function isSame(one: StoredCredentials, other: StoredCredentials): boolean {
  return (
    one.certificate === other.certificate &&
    one.privateKey === other.privateKey &&
    one.authorities === other.authorities
  );
}
