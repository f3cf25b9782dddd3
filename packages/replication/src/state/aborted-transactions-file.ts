import { type Disk, DiskError, type DiskFile, replaceFile } from '@streambus/runtime';
import { type AbortedBlock, readAbortedBlock } from './aborted-block.ts';

/** The file is shrunk only when its outdated blocks exceed the size of the needed ones by more than this. */
const spareBytes = 64 * 1024;

/** Bytes read at once. A block is much smaller. */
const readBytes = 1024 * 1024;

/**
 * The file `aborted-transactions`. Each save appends the new blocks only, so its cost does not depend on the age of the
 * log. A snapshot names the last marker in the file that it counts on. Later blocks are left over from truncated
 * records or from a save that did not finish, and are overwritten.
 */
export class AbortedTransactionsFile {
  readonly #disk: Disk;
  readonly #path: string;
  /** The last marker in the valid part of the file. */
  #lastOffset = -1;
  /** The end of the valid part. */
  #endPosition = 0;

  constructor(disk: Disk, directory: string) {
    this.#disk = disk;
    this.#path = `${directory}/aborted-transactions`;
  }

  /** Whether the file has a block. All blocks come from {@link load} or from one history of the log after it. */
  has({ lastOffset }: AbortedBlock): boolean {
    return lastOffset <= this.#lastOffset;
  }

  /**
   * Reads the blocks up to the one that ends with the marker at `lastOffset`; -1 stands for none.
   *
   * @returns undefined if the file does not have them
   */
  async load(lastOffset: number): Promise<readonly AbortedBlock[] | undefined> {
    this.#lastOffset = -1;
    this.#endPosition = 0;
    if (lastOffset < 0) return [];
    const file = await this.#openExisting();
    if (file === undefined) return undefined;
    try {
      const found = await readUpTo(file, lastOffset);
      if (found === undefined) return undefined;
      this.#lastOffset = lastOffset;
      this.#endPosition = found.endPosition;
      return found.blocks;
    } finally {
      await file.close();
    }
  }

  /** Makes all blocks durable. Only those that the file does not have are written. The caller syncs the directory. */
  async save(blocks: readonly AbortedBlock[]): Promise<void> {
    const added = blocks.filter((block) => !this.has(block));
    const last = added.at(-1);
    if (last === undefined) return;
    const file = await this.#disk.open(this.#path, 'write');
    try {
      await file.write(
        added.map(({ bytes }) => bytes),
        this.#endPosition,
      );
      await file.sync();
    } finally {
      await file.close();
    }
    this.#endPosition += sizeOf(added);
    this.#lastOffset = last.lastOffset;
  }

  /** Removes blocks that are not among `blocks`, if they take much of the file. */
  async shrink(blocks: readonly AbortedBlock[]): Promise<void> {
    const kept = blocks.filter((block) => this.has(block));
    const keptBytes = sizeOf(kept);
    if (this.#endPosition <= 2 * keptBytes + spareBytes) return;
    await replaceFile(this.#disk, this.#path, Buffer.concat(kept.map(({ bytes }) => bytes)));
    this.#endPosition = keptBytes;
  }

  /** Removes the file. The caller syncs the directory. */
  async remove(): Promise<void> {
    this.#lastOffset = -1;
    this.#endPosition = 0;
    await this.#disk.remove(this.#path);
  }

  async #openExisting(): Promise<DiskFile | undefined> {
    try {
      return await this.#disk.open(this.#path, 'read');
    } catch (thrown) {
      if (thrown instanceof DiskError && thrown.code === 'DISK_NOT_FOUND') return undefined;
      throw thrown;
    }
  }
}

async function readUpTo(
  file: DiskFile,
  lastOffset: number,
): Promise<{ readonly blocks: readonly AbortedBlock[]; readonly endPosition: number } | undefined> {
  const blocks: AbortedBlock[] = [];
  for (let endPosition = 0; ;) {
    const window = new Uint8Array(readBytes);
    const bytes = window.subarray(0, await file.read(window, endPosition));
    let at = 0;
    for (let block = readAbortedBlock(bytes, at); block !== undefined; block = readAbortedBlock(bytes, at)) {
      blocks.push(block);
      at += block.bytes.length;
      if (block.lastOffset === lastOffset) return { blocks, endPosition: endPosition + at };
      if (block.lastOffset > lastOffset) return undefined;
    }
    if (at === 0) return undefined;
    endPosition += at;
  }
}

function sizeOf(blocks: readonly AbortedBlock[]): number {
  return blocks.reduce((total, { bytes }) => total + bytes.length, 0);
}
