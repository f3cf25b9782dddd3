import { CodecError, decodeSnapshotMetadata, encodeSnapshotMetadata } from '@streambus/codec/raft';
import { checksummedFrames, createFrameHeader, encodeChecksummedFrame } from '@streambus/log';
import type { SnapshotMetadata } from '@streambus/raft';
import { isUint8Array, requireBytes } from '@streambus/runtime';
import { crc32c } from '@streambus/runtime/crc32c';
import type { StateMachineSnapshot } from '../api/state-machine.ts';
import { joined } from '../bytes/joined.ts';
import { maxPieceBytes, type SessionedSnapshot } from '../sessions/sessioned-state-machine.ts';
import type { SnapshotIdentity } from './snapshot-store.ts';

/*
 * The format of a snapshot, on disk and between nodes: checksummed frames as in the log, numbered from 0. They hold the
 * metadata, the sessions and the state in pieces. An empty frame marks the end.
 */
const maxMetadataBytes = 1024 * 1024;
const firstStateFrame = 2;
const empty = new Uint8Array(0);

/** The frames of a snapshot, created one by one, each as a list of chunks. */
export function* snapshotFrames(
  metadata: SnapshotMetadata,
  snapshot: SessionedSnapshot,
): Generator<readonly Uint8Array[], void, void> {
  let number = 0;
  for (const payload of payloads(metadata, snapshot)) {
    yield encodeChecksummedFrame({ firstOffset: number++, payload: [payload] }).chunks;
  }
}

/**
 * Verifies the bytes of a snapshot as they arrive, in pieces of any size. It keeps only the metadata.
 */
export class SnapshotFrameChecker {
  readonly #header = new Uint8Array(checksummedFrames.headerBytes);
  #headerBytes = 0;
  /** Remaining payload bytes of the current frame. */
  #payloadLeft = 0;
  #frameChecksum = 0;
  #frames = 0;
  #metadataPieces: Uint8Array[] = [];
  #metadata: SnapshotMetadata | undefined;
  #ended = false;
  #bytes = 0;
  #checksum = 0;
  #wholeBytes = 0;
  #wholeChecksum = 0;

  /** Number of bytes so far. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The end of the last complete frame. */
  get wholeBytes(): number {
    return this.#wholeBytes;
  }

  /** CRC32C of all bytes so far. */
  get checksum(): number {
    return this.#checksum;
  }

  /** The metadata, once it was read. */
  get metadata(): SnapshotMetadata | undefined {
    return this.#metadata;
  }

  /** Whether the snapshot is complete. */
  get complete(): boolean {
    return this.#ended;
  }

  /** Whether the bytes are complete and are this snapshot. */
  isWhole({ metadata, sizeBytes, checksum }: SnapshotIdentity): boolean {
    const isIt = this.#metadata?.index === metadata.index && this.#metadata.term === metadata.term;
    return this.#ended && isIt && this.#bytes === sizeBytes && this.#checksum === checksum;
  }

  /** Adds the next bytes. @returns false when the bytes are not a snapshot; then do not add more */
  add(bytes: Uint8Array): boolean {
    let position = 0;
    while (position < bytes.length) {
      if (this.#ended) return false;
      const taken = this.#inHeader ? this.#addHeader(bytes, position) : this.#addPayload(bytes, position);
      if (taken === 0) return false;
      position += taken;
      if (!this.#inHeader && this.#payloadLeft === 0 && !this.#endFrame()) return false;
    }
    return true;
  }

  /** Discards the incomplete frame at the end. */
  rewind(): void {
    this.#headerBytes = 0;
    this.#payloadLeft = 0;
    if (this.#metadata === undefined) this.#metadataPieces = [];
    this.#bytes = this.#wholeBytes;
    this.#checksum = this.#wholeChecksum;
  }

  get #inHeader(): boolean {
    return this.#headerBytes < this.#header.length;
  }

  /** @returns the number of bytes used; 0 when they are not a header */
  #addHeader(bytes: Uint8Array, position: number): number {
    const taken = this.#take(bytes, position, this.#header.length - this.#headerBytes);
    this.#header.set(taken, this.#headerBytes);
    this.#headerBytes += taken.length;
    if (this.#inHeader) return taken.length;
    const header = createFrameHeader();
    const fits = checksummedFrames.readHeader(this.#header, 0, header) && header.firstOffset === this.#frames;
    if (!fits) return 0;
    this.#payloadLeft = header.sizeBytes - this.#header.length;
    if (this.#frames === 0 && this.#payloadLeft > maxMetadataBytes) return 0;
    // The frame begins with the CRC32C of everything after it.
    this.#frameChecksum = crc32c(this.#header.subarray(4));
    return taken.length;
  }

  #addPayload(bytes: Uint8Array, position: number): number {
    const taken = this.#take(bytes, position, this.#payloadLeft);
    this.#frameChecksum = crc32c(taken, this.#frameChecksum);
    this.#payloadLeft -= taken.length;
    if (this.#frames === 0) this.#metadataPieces.push(taken.slice());
    return taken.length;
  }

  #take(bytes: Uint8Array, position: number, maxBytes: number): Uint8Array {
    const taken = bytes.subarray(position, position + maxBytes);
    this.#bytes += taken.length;
    this.#checksum = crc32c(taken, this.#checksum);
    return taken;
  }

  #endFrame(): boolean {
    const wanted = new DataView(this.#header.buffer).getUint32(0);
    if (this.#frameChecksum !== wanted) return false;
    if (this.#frames === 0 && !this.#readMetadata()) return false;
    const payloadBytes = this.#bytes - this.#wholeBytes - this.#header.length;
    this.#ended = this.#frames >= firstStateFrame && payloadBytes === 0;
    this.#frames++;
    this.#headerBytes = 0;
    this.#wholeBytes = this.#bytes;
    this.#wholeChecksum = this.#checksum;
    return true;
  }

  #readMetadata(): boolean {
    try {
      this.#metadata = decodeSnapshotMetadata(joined(this.#metadataPieces));
    } catch (thrown) {
      if (thrown instanceof CodecError) return false;
      throw thrown;
    }
    this.#metadataPieces = [];
    return true;
  }
}

/** The state in pieces, as they go into frames. None is empty. */
function* statePieces(state: StateMachineSnapshot): Generator<Uint8Array, void, void> {
  for (const piece of isUint8Array(state) ? [state] : state) {
    requireBytes(piece, 'a piece of the snapshot');
    for (let from = 0; from < piece.length; from += maxPieceBytes) yield piece.subarray(from, from + maxPieceBytes);
  }
}

function* payloads(metadata: SnapshotMetadata, snapshot: SessionedSnapshot): Generator<Uint8Array, void, void> {
  yield encodeSnapshotMetadata(metadata);
  yield snapshot.sessions;
  yield* statePieces(snapshot.state);
  yield empty;
}
