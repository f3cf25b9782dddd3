import type { SnapshotMetadata } from '@streambus/raft';
import {
  assert,
  type Clock,
  type Disk,
  DiskError,
  type DiskFile,
  SerialQueue,
  StreamBusError,
} from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';
import type { SessionedSnapshot } from '../sessions/sessioned-state-machine.ts';
import { IncomingFile } from './incoming-file.ts';
import { identifySnapshotFile, verifySnapshotFile, writeSnapshotFile } from './snapshot-file.ts';
import {
  type IncomingSnapshot,
  isSameSnapshot,
  type ReceiveOptions,
  type SnapshotIdentity,
  type SnapshotReader,
  type SnapshotStore,
} from './snapshot-store.ts';
import { toStorageError } from './storage-errors.ts';

/** A complete snapshot from another node, ready to be installed. */
export interface StagedSnapshot {
  /** Makes it the newest snapshot, durably. Can be repeated after a failure. @throws RaftNodeError */
  install(): Promise<void>;
}

const incomingPrefix = 'snapshot.incoming-';
const incomingName: RegExp = /^snapshot\.incoming-([0-9]+)-[0-9]+-[0-9a-f]{8}$/;
const replacedPrefix = 'snapshot.replaced-';
const replacedName: RegExp = /^snapshot\.replaced-[0-9]+$/;

/** Space that is left free for the log while a snapshot is received. */
const reserveBytes = 16 * 1024 * 1024;

/**
 * Snapshots in a directory:
 *
 *     snapshot                                    the newest one
 *     snapshot.tmp                                one that is being written
 *     snapshot.replaced-<index>                   the newest one while it is replaced on Windows
 *     snapshot.incoming-<index>-<term>-<checksum> one that is being received; it is kept when the transfer is
 *     interrupted
 */
export class FileSnapshotStore implements SnapshotStore {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #clock: Clock;
  #current: SnapshotIdentity | undefined;
  #isLost = false;
  #incoming: IncomingFile | undefined;
  /** The highest index of the stored snapshots and those that are about to be installed. */
  #newestIndex = 0;
  /** An incomplete file that is not open, from an earlier run or transfer. */
  #leftBehind: { readonly name: string; readonly index: number } | undefined;
  /** The previous snapshot, if it was moved aside and is not removed yet. */
  #replacedPath: string | undefined;
  /** Serializes replacements of the newest snapshot. */
  readonly #replacements = new SerialQueue();

  private constructor(disk: Disk, directory: string, clock: Clock) {
    this.#disk = disk;
    this.#directory = directory;
    this.#clock = clock;
  }

  /**
   * Reads the directory, and removes files that are no longer needed.
   *
   * @throws RaftNodeError `RAFT_NODE_STORAGE_DAMAGED` with the position at which the newest snapshot is invalid
   * @throws DiskError
   */
  static async open(disk: Disk, directory: string, clock: Clock): Promise<FileSnapshotStore> {
    const store = new FileSnapshotStore(disk, directory, clock);
    await store.#restoreReplaced();
    store.#current = await identifySnapshotFile(disk, store.path);
    store.#newestIndex = store.#current?.metadata.index ?? 0;
    await store.#tidy();
    return store;
  }

  get current(): SnapshotIdentity | undefined {
    return this.#current;
  }

  get isLost(): boolean {
    return this.#isLost;
  }

  get incomingIndex(): number {
    return this.#incoming?.identity.metadata.index ?? this.#leftBehind?.index ?? 0;
  }

  async open(): Promise<SnapshotReader | undefined> {
    return this.#alone('open a snapshot', async () => {
      if (this.#current === undefined) return undefined;
      return new SnapshotFileReader(this.#current, await this.#disk.open(this.path, 'read'));
    });
  }

  /** Checks that the newest snapshot exists and has its size. Sets {@link isLost}. @throws RaftNodeError */
  checkSize(): Promise<void> {
    return this.#alone('check the snapshot', async () => {
      if (this.#current === undefined) return;
      this.#isLost ||= (await this.#disk.stat(this.path))?.sizeBytes !== this.#current.sizeBytes;
    });
  }

  verify(): Promise<void> {
    return this.#alone('verify the snapshot', async () => {
      if (this.#current === undefined || this.#isLost) return;
      try {
        await verifySnapshotFile(this.#disk, this.path, this.#current);
      } catch (thrown) {
        // Anything but a lack of file descriptors is a property of this file, which a new one may not have.
        if (!(thrown instanceof StreamBusError) || thrown.retriable) throw thrown;
        this.#isLost = true;
      }
    });
  }

  async save(metadata: SnapshotMetadata, snapshot: SessionedSnapshot): Promise<SnapshotIdentity | undefined> {
    const temporary = `${this.path}.tmp`;
    const isNewest = (): boolean =>
      metadata.index > this.#newestIndex || (this.#isLost && metadata.index === this.#newestIndex);
    try {
      const written = await writeSnapshotFile(this.#disk, temporary, metadata, snapshot, {
        isWanted: isNewest,
        clock: this.#clock,
      });
      // Verified first, because the previous snapshot and the log after it are deleted afterwards.
      if (written !== undefined) await verifySnapshotFile(this.#disk, temporary, written);
      if (written !== undefined && (await this.#replace(temporary, written, isNewest))) return written;
      await this.#disk.remove(temporary);
      return undefined;
    } catch (thrown) {
      throw toStorageError(thrown, `write a snapshot at ${metadata.index}`);
    }
  }

  async receive(identity: SnapshotIdentity, options: ReceiveOptions): Promise<IncomingSnapshot | undefined> {
    if (this.#incoming !== undefined && isSameSnapshot(this.#incoming.identity, identity)) return this.#incoming;
    const name = incomingNameOf(identity);
    try {
      await this.#forgetIncoming(name);
      this.#leftBehind = { name, index: identity.metadata.index };
      await this.#assertFits(name, identity);
      const path = `${this.#directory}/${name}`;
      this.#incoming = await IncomingFile.open(this.#disk, path, identity, options);
      if (this.#incoming === undefined) return undefined;
      this.#leftBehind = undefined;
      await this.#disk.syncDirectory(this.#directory);
      return this.#incoming;
    } catch (thrown) {
      throw toStorageError(thrown, `receive a snapshot at ${identity.metadata.index}`);
    }
  }

  async forgetIncoming(): Promise<void> {
    try {
      await this.#forgetIncoming(undefined);
    } catch (thrown) {
      throw toStorageError(thrown, `remove a snapshot from ${this.#directory}`);
    }
  }

  /** Takes the received snapshot, to be installed. */
  stage({ index, term }: SnapshotMetadata): StagedSnapshot {
    const incoming = this.#incoming;
    assert(incoming?.completed === true, () => `there is no snapshot at ${index} to be installed`);
    const { metadata } = incoming.identity;
    assert(
      metadata.index === index && metadata.term === term,
      () => `a snapshot at ${metadata.index}, not at ${index}`,
    );
    this.#incoming = undefined;
    this.#newestIndex = Math.max(this.#newestIndex, index);
    let installed = false;
    return {
      install: async () => {
        if (!installed) await this.#replace(incoming.path, incoming.identity, () => true);
        installed = true;
      },
    };
  }

  /** Keeps what was received, for the next start. */
  async close(): Promise<void> {
    await this.#replacements.idle();
    await this.#incoming?.close();
  }

  get path(): string {
    return `${this.#directory}/snapshot`;
  }

  /** @returns false if a newer snapshot exists */
  #replace(from: string, identity: SnapshotIdentity, isNewest: () => boolean): Promise<boolean> {
    return this.#alone(`replace the snapshot by ${from}`, async () => {
      if (!isNewest()) return false;
      if (this.#current === undefined || this.#isLost || !isSameSnapshot(this.#current, identity)) {
        await this.#moveIntoPlace(from);
        this.#current = identity;
        this.#isLost = false;
        this.#newestIndex = Math.max(this.#newestIndex, identity.metadata.index);
      }
      await this.#disk.syncDirectory(this.#directory);
      if (this.#replacedPath !== undefined) await this.#disk.remove(this.#replacedPath);
      this.#replacedPath = undefined;
      return true;
    });
  }

  /** Windows cannot replace a snapshot that is being read, but it can move it aside, where its readers keep it. */
  async #moveIntoPlace(from: string): Promise<void> {
    try {
      await this.#disk.rename(from, this.path);
    } catch (thrown) {
      if (!(thrown instanceof DiskError && thrown.code === 'DISK_DENIED') || this.#current === undefined) throw thrown;
      const aside = `${this.#directory}/${replacedPrefix}${this.#current.metadata.index}`;
      await this.#disk.rename(this.path, aside);
      try {
        await this.#disk.rename(from, this.path);
      } catch (again) {
        await this.#disk.rename(aside, this.path);
        throw again;
      }
      this.#replacedPath = aside;
    }
  }

  /** Takes back the snapshot that was moved aside, if a crash has kept its successor from taking its place. */
  async #restoreReplaced(): Promise<void> {
    const names = (await this.#disk.list(this.#directory)).map(({ name }) => name);
    const indexes = names.flatMap((name) =>
      replacedName.test(name) ? [Number(name.slice(replacedPrefix.length))] : [],
    );
    if (indexes.length === 0) return;
    if (!names.includes('snapshot'))
      await this.#disk.rename(`${this.#directory}/${replacedPrefix}${Math.max(...indexes)}`, this.path);
    await this.#disk.syncDirectory(this.#directory);
  }

  async #alone<T>(what: string, act: () => Promise<T>): Promise<T> {
    try {
      return await this.#replacements.run(act);
    } catch (thrown) {
      throw toStorageError(thrown, what);
    }
  }

  async #forgetIncoming(except: string | undefined): Promise<void> {
    const incoming = this.#incoming;
    const left = this.#leftBehind;
    this.#incoming = undefined;
    this.#leftBehind = undefined;
    await incoming?.close();
    if (incoming !== undefined) await this.#disk.remove(incoming.path);
    if (left !== undefined && left.name !== except) await this.#disk.remove(`${this.#directory}/${left.name}`);
  }

  async #assertFits(name: string, { sizeBytes, metadata }: SnapshotIdentity): Promise<void> {
    const there = await this.#disk.stat(`${this.#directory}/${name}`);
    const needed = sizeBytes - (there?.sizeBytes ?? 0) + reserveBytes;
    const free = await this.#disk.freeBytes(this.#directory);
    if (free >= needed) return;
    const message = `a snapshot at ${metadata.index} needs ${needed} bytes, the log's reserve among them; ${free} are free`;
    throw new RaftNodeError('RAFT_NODE_STORAGE_FULL', message, { retriable: true });
  }

  /** Keeps the newest incomplete snapshot, so that its transfer can be resumed, and removes the others. */
  async #tidy(): Promise<void> {
    for (const { name } of await this.#disk.list(this.#directory)) {
      const index = Number(incomingName.exec(name)?.[1] ?? 0);
      const wanted = index > Math.max(this.#newestIndex, this.#leftBehind?.index ?? 0);
      if (wanted) {
        if (this.#leftBehind !== undefined) await this.#disk.remove(`${this.#directory}/${this.#leftBehind.name}`);
        this.#leftBehind = { name, index };
      } else if (name.startsWith(incomingPrefix) || replacedName.test(name) || name === 'snapshot.tmp') {
        await this.#disk.remove(`${this.#directory}/${name}`);
      }
    }
  }
}

export class SnapshotFileReader implements SnapshotReader {
  readonly identity: SnapshotIdentity;
  readonly #file: DiskFile;

  constructor(identity: SnapshotIdentity, file: DiskFile) {
    this.identity = identity;
    this.#file = file;
  }

  get path(): string {
    return this.#file.path;
  }

  async read(target: Uint8Array, position: number): Promise<number> {
    try {
      return await this.#file.read(target, position);
    } catch (thrown) {
      throw toStorageError(thrown, `read ${this.path}`);
    }
  }

  close(): Promise<void> {
    return this.#file.close();
  }
}

function incomingNameOf({ metadata, checksum }: SnapshotIdentity): string {
  return `${incomingPrefix}${metadata.index}-${metadata.term}-${checksum.toString(16).padStart(8, '0')}`;
}
