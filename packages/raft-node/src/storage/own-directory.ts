import type { SnapshotMetadata } from '@streambus/raft';
import { type Clock, type Disk, DiskError, parentDirectory } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';
import type { SessionedSnapshot } from '../sessions/sessioned-state-machine.ts';
import { type AcknowledgedEnd, readAcknowledgedEnd } from './acknowledged-end.ts';
import { readIdentity } from './identity.ts';
import { verifySnapshotFile, writeSnapshotFile } from './snapshot-file.ts';

/** A restore writes none of these, and a new node writes them after its identity. */
const filesOfStartedNode = ['log-end', 'peers', 'peers-marks'];

interface Owner {
  readonly storageId: string;
  readonly acknowledgedEnd: Pick<AcknowledgedEnd, 'writtenEndOffset'>;
}

/**
 * Keeps a node from writing into a directory that has taken the place of its own, such as a restored backup. The lock
 * cannot prevent that, because it moves with the old directory, while the node creates and renames files by path.
 */
export class OwnDirectory {
  /** After {@link claim}, it checks the directory before each change by path. Open files stay the node's own. */
  readonly disk: Disk;
  readonly #unguarded: Disk;
  readonly #path: string;
  #owner: Owner | undefined;

  constructor(disk: Disk, path: string) {
    this.#unguarded = disk;
    this.#path = path;
    this.disk = guardChanges(disk, async () => {
      const lost = await this.findLoss();
      if (lost !== undefined) throw new DiskError('DISK_NOT_FOUND', lost.message);
    });
  }

  claim(owner: Owner): void {
    this.#owner = owner;
  }

  /** @returns an error if the path no longer leads to the node's directory. @throws DiskError */
  async findLoss(): Promise<RaftNodeError | undefined> {
    if (this.#owner === undefined || (await this.#belongsTo(this.#owner))) return undefined;
    const message = `${this.#path}: the directory was deleted, moved or replaced while the node was running`;
    return new RaftNodeError('RAFT_NODE_STORAGE_DAMAGED', message, { file: this.#path });
  }

  /**
   * Saves the state of a node that has lost its directory, and replaces no file of another node.
   *
   * @returns the path of the snapshot
   */
  async rescue(metadata: SnapshotMetadata, snapshot: SessionedSnapshot, clock: Clock): Promise<string> {
    const disk = this.#unguarded;
    const directory = this.#path.replace(/\/+$/, '');
    const suffix = `rescued-${this.#owner?.storageId}`;
    // The directory is not created again, because a backup that is moved to its path would end up inside it.
    const exists = (await disk.stat(directory)) !== undefined;
    const unique = exists ? `${directory}/snapshot.${suffix}` : `${directory}.${suffix}`;
    const written = await writeSnapshotFile(disk, unique, metadata, snapshot, { isWanted: () => true, clock });
    if (written !== undefined) await verifySnapshotFile(disk, unique, written);
    // In an emptied directory, the usual name keeps the next start from founding an empty cluster.
    const entries = exists ? (await disk.list(directory)).filter(({ name }) => name !== 'lost+found') : [];
    const path = entries.length === 1 ? `${directory}/snapshot` : unique;
    if (path !== unique) await disk.rename(unique, path);
    await disk.syncDirectory(parentDirectory(path));
    return path;
  }

  async #belongsTo({ storageId, acknowledgedEnd }: Owner): Promise<boolean> {
    const disk = this.#unguarded;
    const { writtenEndOffset } = acknowledgedEnd;
    const identity = await readIdentity(disk, `${this.#path}/identity`).catch((thrown: unknown) => {
      // A damaged identity proves as little as a missing one.
      if (thrown instanceof RaftNodeError) return undefined;
      throw thrown;
    });
    if (identity === undefined) {
      const found = await Promise.all(filesOfStartedNode.map((name) => disk.stat(`${this.#path}/${name}`)));
      return found.some((file) => file !== undefined);
    }
    if (identity.storageId !== storageId) return false;
    // An older copy has the same identity.
    return ((await readAcknowledgedEnd(disk, `${this.#path}/log-end`)) ?? writtenEndOffset) >= writtenEndOffset;
  }
}

const changesByPath = new Set<PropertyKey>([
  'open',
  'writeFile',
  'makeDirectory',
  'rename',
  'renameNew',
  'remove',
  'removeEmptyDirectory',
] satisfies (keyof Disk)[]);

/** A proxy, so that the disk keeps exactly the optional members that it has. */
function guardChanges(disk: Disk, check: () => Promise<void>): Disk {
  return new Proxy({} as Disk, {
    get(_, name) {
      const member: unknown = Reflect.get(disk, name);
      if (typeof member !== 'function') return member;
      if (!changesByPath.has(name)) return member.bind(disk);
      return async (...args: readonly unknown[]) => {
        if (name !== 'open' || args[1] !== 'read') await check();
        return member.apply(disk, args);
      };
    },
  });
}
