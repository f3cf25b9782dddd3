import type { SnapshotMetadata } from '@streambus/raft';
import { type Clock, createTurns, type Disk, type DiskFile, openToVerify } from '@streambus/runtime';
import { crc32c } from '@streambus/runtime/crc32c';
import type { SessionedSnapshot } from '../sessions/sessioned-state-machine.ts';
import { damagedSnapshot } from './snapshot-damage.ts';
import { SnapshotFrameChecker, snapshotFrames } from './snapshot-frames.ts';
import { isSameSnapshot, type SnapshotIdentity } from './snapshot-store.ts';

/** Time after which a snapshot yields. It leaves room in a turn of 10 ms for one more piece and a garbage collection. */
const turnMs = 3;

/** Data is synced in steps of this size. One large sync at the end would delay the log's syncs on the same disk. */
const syncBytes = 8 * 1024 * 1024;
const writeBytes = 1024 * 1024;
const readBytes = 1024 * 1024;

export interface WriteOptions {
  /** Checked between pieces. Writing ends early when it is false. */
  readonly isWanted: () => boolean;
  readonly clock: Clock;
}

/**
 * Writes a snapshot to a new file, durably. The state is read and written in pieces, with other turns of the event loop
 * in between.
 *
 * @returns undefined when it was cancelled
 * @throws DiskError
 */
export async function writeSnapshotFile(
  disk: Disk,
  path: string,
  metadata: SnapshotMetadata,
  snapshot: SessionedSnapshot,
  { isWanted, clock }: WriteOptions,
): Promise<SnapshotIdentity | undefined> {
  await disk.remove(path);
  const turns = createTurns(clock, turnMs, 1);
  const writer = new SnapshotWriter(await disk.open(path, 'create'));
  try {
    for (const chunks of snapshotFrames(metadata, snapshot)) {
      if (!isWanted()) return undefined;
      await writer.write(chunks);
      if (turns.isOver()) await turns.next();
    }
    await writer.end();
    return { metadata, sizeBytes: writer.sizeBytes, checksum: writer.checksum };
  } finally {
    await writer.close();
  }
}

/** Joins small frames into larger writes. */
class SnapshotWriter {
  sizeBytes = 0;
  checksum = 0;
  readonly #file: DiskFile;
  #gathered: Uint8Array[] = [];
  #writtenBytes = 0;
  #syncedBytes = 0;

  constructor(file: DiskFile) {
    this.#file = file;
  }

  async write(chunks: readonly Uint8Array[]): Promise<void> {
    for (const chunk of chunks) {
      this.checksum = crc32c(chunk, this.checksum);
      this.sizeBytes += chunk.length;
      this.#gathered.push(chunk);
    }
    if (this.sizeBytes - this.#writtenBytes >= writeBytes) await this.#flush();
    if (this.#writtenBytes - this.#syncedBytes >= syncBytes) await this.#sync();
  }

  async end(): Promise<void> {
    await this.#flush();
    await this.#sync();
  }

  close(): Promise<void> {
    return this.#file.close();
  }

  async #flush(): Promise<void> {
    const chunks = this.#gathered;
    this.#gathered = [];
    await this.#file.write(chunks, this.#writtenBytes);
    this.#writtenBytes = this.sizeBytes;
  }

  async #sync(): Promise<void> {
    this.#syncedBytes = this.#writtenBytes;
    await this.#file.sync();
  }
}

/**
 * Reads and verifies the whole file; undefined when it is missing.
 *
 * @throws RaftNodeError `RAFT_NODE_STORAGE_DAMAGED` with the position at which it is invalid
 * @throws DiskError
 */
export async function identifySnapshotFile(disk: Disk, path: string): Promise<SnapshotIdentity | undefined> {
  if ((await disk.stat(path)) === undefined) return undefined;
  return identify(await disk.open(path, 'read'), path, () => {});
}

/**
 * Verifies a file that was just written and synced, before older data is deleted.
 *
 * @param onChecked - called with the number of verified bytes
 * @throws RaftNodeError `RAFT_NODE_STORAGE_DAMAGED` when the file differs from what was written
 * @throws DiskError
 */
export async function verifySnapshotFile(
  disk: Disk,
  path: string,
  written: SnapshotIdentity,
  onChecked: (bytes: number) => void = () => {},
): Promise<void> {
  const found = await identify(await openToVerify(disk, path), path, onChecked);
  if (!isSameSnapshot(found, written)) throw damagedSnapshot(path, 0);
}

async function identify(file: DiskFile, path: string, onChecked: (bytes: number) => void): Promise<SnapshotIdentity> {
  try {
    return await readIdentity(file, path, onChecked);
  } finally {
    await file.close();
  }
}

async function readIdentity(
  file: DiskFile,
  path: string,
  onChecked: (bytes: number) => void,
): Promise<SnapshotIdentity> {
  const checker = new SnapshotFrameChecker();
  const buffer = new Uint8Array(Math.min(readBytes, (await file.size()) + 1));
  for (let position = 0; ;) {
    const length = await file.read(buffer, position);
    if (!checker.add(buffer.subarray(0, length))) throw damagedSnapshot(path, checker.wholeBytes);
    position += length;
    onChecked(position);
    if (length < buffer.length) break;
  }
  const { complete, metadata, bytes, checksum } = checker;
  if (!complete || metadata === undefined) throw damagedSnapshot(path, checker.wholeBytes);
  return { metadata, sizeBytes: bytes, checksum };
}
