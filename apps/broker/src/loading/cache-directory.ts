import { readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cachedDataVersionTag } from 'node:v8';
import { crc32 } from 'node:zlib';

/** Cache files that have not been rewritten for this long probably belong to an older StreamBus or Node version. */
const keepMs = 30 * 24 * 60 * 60 * 1000;

/** The names of entries and of their temporary files. */
const entryName = /\.cjs-[\da-f]+-[\da-f]+(\.\d+\.tmp)?$/;

const checksumBytes = 4;
/** The checksum, and {@link StoredCode.processes}. */
const headerBytes = checksumBytes + 1;

export interface StoredCode {
  readonly code: Buffer;
  /** How many processes have added their compiled functions to this entry. */
  readonly processes: number;
}

/** Caches V8 code for one program's files. */
export class CacheDirectory {
  readonly path: string;
  readonly #program: string;
  /** V8 accepts cached code only from the same version, flags and CPU features. */
  readonly #versionTag = cachedDataVersionTag().toString(16);

  /**
   * @param path - must be private, because V8 trusts cached code
   * @param program - each program has its own cache entries, because programs use different parts of the same files
   */
  constructor(path: string, program: string) {
    this.path = path;
    this.#program = program;
  }

  /** Returns the cached code for this source, or undefined. */
  read(name: string, source: Uint8Array): StoredCode | undefined {
    try {
      const content = readFileSync(this.#pathOf(name, source));
      if (content.length <= headerBytes || crc32(content.subarray(checksumBytes)) !== content.readUInt32LE())
        return undefined;
      return { code: content.subarray(headerBytes), processes: content.readUInt8(checksumBytes) };
    } catch {
      return undefined;
    }
  }

  /** Stores the compiled code of a source atomically. A failure only makes the next start slower. */
  write(name: string, source: Uint8Array, { code, processes }: StoredCode): void {
    const path = this.#pathOf(name, source);
    const temporary = `${path}.${process.pid}.tmp`;
    try {
      const content = Buffer.concat([Buffer.alloc(headerBytes), code]);
      content.writeUInt8(processes, checksumBytes);
      content.writeUInt32LE(crc32(content.subarray(checksumBytes)));
      writeFileSync(temporary, content, { mode: 0o600, flag: 'wx' });
      renameSync(temporary, path);
    } catch {
      rmSync(temporary, { force: true });
    }
  }

  /** Removes the code of earlier versions. */
  removeOld(): void {
    try {
      for (const name of readdirSync(this.path)) {
        const path = join(this.path, name);
        if (entryName.test(name) && Date.now() - statSync(path).mtimeMs > keepMs) rmSync(path, { force: true });
      }
    } catch {
      // Another process is removing the same files.
    }
  }

  #pathOf(name: string, source: Uint8Array): string {
    return join(this.path, `${this.#program}-${name}-${crc32(source).toString(16)}-${this.#versionTag}`);
  }
}
