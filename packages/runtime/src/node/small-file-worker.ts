import * as fs from 'node:fs';
import { parentPort } from 'node:worker_threads';
import type { DiskEntry } from '../ports/disk.ts';

/** Directories to read in a thread. */
export interface DirectoriesRequest {
  readonly paths: readonly string[];
  /** Files with such names are read. */
  readonly names: RegExp;
}

/** Files to write in a thread. */
export interface FilesRequest {
  readonly files: readonly { readonly path: string; readonly content: Uint8Array }[];
}

/** A directory entry, and the location of its contents in {@link DirectoriesReply.bytes}. Length -1 means no contents. */
export type FoundEntry = readonly [
  name: string,
  kind: DiskEntry['kind'],
  sizeBytes: number,
  start: number,
  length: number,
];

/** The directories in the order of the request; undefined where one cannot be read. */
export interface DirectoriesReply {
  readonly directories: readonly (readonly FoundEntry[] | undefined)[];
  /** The concatenated contents of all files. */
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/** Whether each file was written, in the order of the request. */
export interface FilesReply {
  readonly written: readonly boolean[];
}

parentPort?.on('message', (request: DirectoriesRequest | FilesRequest) => {
  if ('files' in request) {
    parentPort?.postMessage({ written: request.files.map(write) } satisfies FilesReply);
    return;
  }
  const contents = new Contents();
  const directories = request.paths.map((path) => readDirectory(path, request.names, contents));
  const bytes = contents.take();
  parentPort?.postMessage({ directories, bytes } satisfies DirectoriesReply, [bytes.buffer]);
});

class Contents {
  readonly #chunks: Uint8Array[] = [];
  #length = 0;

  /** @returns where the file starts */
  add(chunk: Uint8Array): number {
    const start = this.#length;
    this.#chunks.push(chunk);
    this.#length += chunk.length;
    return start;
  }

  take(): Uint8Array<ArrayBuffer> {
    const bytes = new Uint8Array(this.#length);
    let at = 0;
    for (const chunk of this.#chunks) {
      bytes.set(chunk, at);
      at += chunk.length;
    }
    return bytes;
  }
}

/** @returns undefined if anything cannot be read: the caller then reads the directory itself, and gets the error */
function readDirectory(path: string, names: RegExp, contents: Contents): FoundEntry[] | undefined {
  try {
    const entries = fs.readdirSync(path, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
    return entries.map((entry): FoundEntry => {
      const { name } = entry;
      if (!entry.isFile()) return [name, entry.isDirectory() ? 'directory' : 'other', 0, 0, -1];
      if (!names.test(name)) return [name, 'file', fs.statSync(`${path}/${name}`).size, 0, -1];
      const content = fs.readFileSync(`${path}/${name}`);
      return [name, 'file', content.length, contents.add(content), content.length];
    });
  } catch {
    return undefined;
  }
}

/** @returns false if it fails: the caller then writes the file itself, and gets the error */
function write({ path, content }: FilesRequest['files'][number]): boolean {
  try {
    fs.writeFileSync(path, content, { mode: 0o644 });
    return true;
  } catch {
    return false;
  }
}
