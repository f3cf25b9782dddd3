import { assert, type DiskFile } from '@streambus/runtime';

/**
 * The end of a segment while it is durable in a journal and not yet in the file. A full disk cannot refuse the
 * bytes: they lie within the file's last block, or space is reserved for them (docs/internals/decisions/0100).
 */
export class UnwrittenBytes {
  #memory: Uint8Array;
  /** The file position of the first byte of the memory. */
  #start = 0;
  #from = 0;
  #to = 0;
  /** Set while space is reserved for the whole memory. */
  #giveBack: (() => void) | undefined;
  /** Whether a running write counts on the reserved space. */
  isExpecting = false;

  constructor(capacityBytes: number) {
    this.#memory = new Uint8Array(capacityBytes);
  }

  /**
   * Whether bytes at the end of a file fit into its last block. The first block does not count, because a file system
   * may store a small file without one.
   */
  static fits(position: number, sizeBytes: number, blockBytes: number): boolean {
    if (blockBytes === 0 || position < blockBytes) return false;
    const usedBytes = position % blockBytes;
    return usedBytes > 0 && usedBytes + sizeBytes <= blockBytes;
  }

  get isEmpty(): boolean {
    return this.#from === this.#to;
  }

  /** The file position of the first byte. */
  get position(): number {
    return this.#from;
  }

  /** A view that is valid until the next call of {@link add}. */
  get bytes(): Uint8Array {
    return this.#memory.subarray(this.#from - this.#start, this.#to - this.#start);
  }

  get isReserved(): boolean {
    return this.#giveBack !== undefined;
  }

  /** Allows this many bytes, until {@link release} calls `giveBack`. */
  reserve(capacityBytes: number, giveBack: () => void): void {
    assert(this.#giveBack === undefined, 'space is reserved twice for one segment');
    this.#giveBack = giveBack;
    if (capacityBytes <= this.#memory.length) return;
    const memory = new Uint8Array(capacityBytes);
    memory.set(this.#memory);
    this.#memory = memory;
  }

  release(): void {
    this.#giveBack?.();
    this.#giveBack = undefined;
  }

  /** Announces bytes that continue the segment. @returns whether they fit into the reserved space */
  expect(position: number, sizeBytes: number): boolean {
    this.isExpecting = position + sizeBytes - (this.isEmpty ? position : this.#start) <= this.#memory.length;
    return this.isExpecting;
  }

  /** Copies bytes that continue the segment, and for which {@link fits} or {@link expect} is true. */
  add(position: number, chunks: readonly Uint8Array[]): void {
    assert(this.isEmpty || position === this.#to, 'delayed bytes do not continue the earlier ones');
    if (this.isEmpty) {
      this.#start = position;
      this.#from = position;
    }
    this.#to = position;
    for (const chunk of chunks) {
      this.#memory.set(chunk, this.#to - this.#start);
      this.#to += chunk.length;
    }
  }

  /** The file has all bytes before this position. */
  markWritten(position: number): void {
    this.#from = Math.max(this.#from, Math.min(position, this.#to));
  }

  /** Writes the bytes that are here now. Others may be added or written meanwhile. */
  async writeTo(file: DiskFile): Promise<void> {
    if (this.isEmpty) return;
    const to = this.#to;
    await file.write([this.bytes.slice()], this.#from);
    this.markWritten(to);
  }

  /** Reads the segment as if the file had these bytes. */
  async read(file: DiskFile, target: Uint8Array, position: number): Promise<number> {
    if (this.isEmpty || position + target.length <= this.#from) return file.read(target, position);
    const inFile = Math.max(0, this.#from - position);
    const skipped = Math.max(0, position - this.#from);
    const inMemory = this.bytes.subarray(skipped, skipped + target.length - inFile);
    target.set(inMemory, inFile);
    const read = inFile === 0 ? 0 : await file.read(target.subarray(0, inFile), position);
    return read < inFile ? read : inFile + inMemory.length;
  }
}
