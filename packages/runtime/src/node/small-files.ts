import { extname } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { FolderContents } from '../ports/disk.ts';
import { realTimers } from './real-timers.ts';
import type {
  DirectoriesReply,
  DirectoriesRequest,
  FilesReply,
  FilesRequest,
  FoundEntry,
} from './small-file-worker.ts';

interface Job {
  readonly request: DirectoriesRequest | FilesRequest;
  /** Gets undefined if the thread has failed. */
  readonly resolve: (reply: DirectoriesReply | FilesReply | undefined) => void;
}

interface WaitingFile {
  readonly path: string;
  readonly content: Uint8Array;
  readonly resolve: (isWritten: boolean) => void;
}

/** Two threads keep a disk busy whose files are not in the page cache. */
const maxThreads = 2;

/** Idle threads are stopped: each takes several megabytes, and they are needed only during startup and shutdown. */
const endAfterIdleMs = 1000;

/** Fewer files are written faster without a thread. */
const minFiles = 20;
const maxFiles = 500;

/**
 * Reads and writes many small files with synchronous calls in worker threads. An asynchronous call costs the event loop
 * about ten times as much as the system call itself, and a broker makes ten such calls per partition.
 */
export class SmallFiles {
  readonly #jobs: Job[] = [];
  readonly #idle = new Map<Worker, NodeJS.Timeout>();
  #threads = 0;
  #files: WaitingFile[] = [];

  /** @returns undefined for directories that cannot be read */
  async readDirectories(paths: readonly string[], names: RegExp): Promise<readonly (FolderContents | undefined)[]> {
    const reply = (await this.#run({ paths, names })) as DirectoriesReply | undefined;
    if (reply === undefined) return paths.map(() => undefined);
    return reply.directories.map((entries) => entries && contentsOf(entries, reply.bytes));
  }

  /** Writes a file together with others of this turn. @returns false if the caller has to write it */
  write(path: string, content: Uint8Array): Promise<boolean> {
    return new Promise((resolve) => {
      this.#files.push({ path, content, resolve });
      if (this.#files.length === 1) realTimers().setImmediate(() => void this.#writeAll());
    });
  }

  async #writeAll(): Promise<void> {
    const all = this.#files;
    this.#files = [];
    if (all.length < minFiles) {
      for (const { resolve } of all) resolve(false);
      return;
    }
    for (let at = 0; at < all.length; at += maxFiles) {
      const files = all.slice(at, at + maxFiles);
      const request = { files: files.map(({ path, content }) => ({ path, content })) };
      void this.#run(request).then((reply) => {
        const { written = [] } = (reply as FilesReply | undefined) ?? {};
        for (const [index, { resolve }] of files.entries()) resolve(written[index] === true);
      });
    }
  }

  #run(request: Job['request']): Promise<DirectoriesReply | FilesReply | undefined> {
    return new Promise((resolve) => {
      this.#jobs.push({ request, resolve });
      const [[idle, ending] = []] = this.#idle;
      if (idle !== undefined) {
        clearTimeout(ending);
        this.#idle.delete(idle);
        this.#next(idle);
      } else if (this.#threads < maxThreads) this.#next(this.#start());
    });
  }

  #start(): Worker {
    this.#threads++;
    // The worker is next to this file in the sources, in the compiled package and in a bundle, with the same extension.
    const extension = extname(import.meta.url);
    return new Worker(new URL(`./small-file-worker${extension}`, import.meta.url), {
      name: 'small files',
      ...(extension === '.ts' && { execArgv: ['--conditions=@streambus/source'] }),
    });
  }

  /** Gives the next job to an idle thread. */
  #next(worker: Worker): void {
    const job = this.#jobs.shift();
    if (job === undefined) {
      worker.unref();
      const ending = setTimeout(() => this.#end(worker), endAfterIdleMs).unref();
      this.#idle.set(worker, ending);
      return;
    }
    worker.ref();
    worker.removeAllListeners();
    worker.once('message', (reply: DirectoriesReply | FilesReply) => {
      job.resolve(reply);
      this.#next(worker);
    });
    worker.once('error', () => {
      this.#threads--;
      job.resolve(undefined);
      if (this.#jobs.length > 0) this.#next(this.#start());
    });
    worker.postMessage(job.request);
  }

  #end(worker: Worker): void {
    this.#idle.delete(worker);
    this.#threads--;
    void worker.terminate();
  }
}

function contentsOf(entries: readonly FoundEntry[], bytes: Uint8Array): FolderContents {
  const files = new Map<string, Uint8Array>();
  for (const [name, , , start, length] of entries) {
    if (length >= 0) files.set(name, bytes.subarray(start, start + length));
  }
  return { entries: entries.map(([name, kind, sizeBytes]) => ({ name, kind, sizeBytes })), files };
}
