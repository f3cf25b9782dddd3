import * as fs from 'node:fs';
import { toError } from '../base/errors.ts';
import { DiskError, type DiskFile } from '../ports/disk.ts';
import { ReadOnlyFile } from '../ports/read-only-file.ts';
import { SerialQueue } from '../tools/serial-queue.ts';
import { diskErrorCode, systemCode } from './node-errors.ts';

/** Direct reads must be aligned to blocks; all file systems accept this size. */
const blockBytes = 4096;

/** 1 MiB. */
const bufferPages = 16;

/** The part of the WebAssembly API that is used. */
interface WebAssemblyGlobal {
  readonly WebAssembly: {
    readonly Memory: new (pages: { initial: number; maximum: number }) => { readonly buffer: ArrayBuffer };
  };
}

/** Direct I/O requires block-aligned memory. Node's buffers are not aligned; WebAssembly memory is. */
let buffer: Uint8Array | undefined;
/** Serializes the reads, which share the buffer. */
const reads = new SerialQueue();

/**
 * Opens a file for direct reads from the device, bypassing the page cache.
 *
 * @returns undefined where that is not possible: only Linux supports it, some file systems refuse it, and Node may
 * run without WebAssembly
 * @throws DiskError
 */
export async function openUncachedFile(path: string): Promise<DiskFile | undefined> {
  if (fs.constants.O_DIRECT === undefined) return undefined;
  let file: UncachedFile | undefined;
  try {
    file = new UncachedFile(path, await fs.promises.open(path, fs.constants.O_RDONLY | fs.constants.O_DIRECT));
    await file.read(new Uint8Array(1), 0);
    return file;
  } catch (thrown) {
    await file?.close();
    const cause = thrown instanceof DiskError ? thrown.cause : thrown;
    if (['EINVAL', ''].includes(systemCode(cause))) return undefined;
    throw failed('open', path, cause);
  }
}

class UncachedFile extends ReadOnlyFile {
  readonly #handle: fs.promises.FileHandle;

  constructor(path: string, handle: fs.promises.FileHandle) {
    super(path);
    this.#handle = handle;
  }

  async read(target: Uint8Array, position: number): Promise<number> {
    try {
      return await reads.run(() => this.#fill(target, position));
    } catch (thrown) {
      throw failed('read', this.path, thrown);
    }
  }

  async #fill(target: Uint8Array, position: number): Promise<number> {
    buffer ??= allocate();
    for (let filled = 0; ;) {
      const skipped = (position + filled) % blockBytes;
      const { bytesRead } = await this.#handle.read(buffer, 0, buffer.length, position + filled - skipped);
      const found = buffer.subarray(skipped, Math.min(bytesRead, skipped + target.length - filled));
      target.set(found, filled);
      filled += found.length;
      const isEnd = bytesRead <= skipped || bytesRead % blockBytes !== 0;
      if (isEnd || filled === target.length) return filled;
    }
  }

  async size(): Promise<number> {
    return (await this.#handle.stat()).size;
  }

  close(): Promise<void> {
    return this.#handle.close();
  }
}

function allocate(): Uint8Array {
  const { WebAssembly } = globalThis as unknown as WebAssemblyGlobal;
  return new Uint8Array(new WebAssembly.Memory({ initial: bufferPages, maximum: bufferPages }).buffer);
}

function failed(operation: string, path: string, thrown: unknown): DiskError {
  const cause = toError(thrown);
  return new DiskError(diskErrorCode(cause), `${operation} ${path}: ${cause.message}`, { cause, outcome: 'unknown' });
}
