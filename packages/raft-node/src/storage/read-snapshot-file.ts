import { checkArgument, type Disk, is } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';
import { defineEnvironment } from './environment.ts';
import { SnapshotFileReader } from './file-snapshot-store.ts';
import { identifySnapshotFile } from './snapshot-file.ts';
import { snapshotPayloads } from './snapshot-reading.ts';
import { toStorageError } from './storage-errors.ts';

export interface ReadSnapshotFileDependencies {
  /** Default: Node's. */
  readonly disk?: Disk;
}

const readDependencies = defineEnvironment('readSnapshotFile');

/**
 * Reads and verifies a copy of the file `snapshot` of a node's directory. Pass the result to `foundCluster` as `state`
 * to restore a backup.
 *
 * @returns the pieces of the state machine's snapshot, without sessions and members
 * @throws RaftNodeError `RAFT_NODE_STORAGE_DAMAGED` if the file is missing or damaged; `RAFT_NODE_STORAGE_FAILED`
 */
export async function readSnapshotFile(
  path: string,
  dependencies?: ReadSnapshotFileDependencies,
): Promise<Uint8Array[]> {
  checkArgument('path', path, is.string);
  const { disk } = readDependencies(dependencies);
  try {
    const identity = await identifySnapshotFile(disk, path);
    if (identity === undefined) {
      const message = `"${path}" does not exist; a node has the file snapshot once takeSnapshot has resolved`;
      throw new RaftNodeError('RAFT_NODE_STORAGE_DAMAGED', message, { file: path });
    }
    const reader = new SnapshotFileReader(identity, await disk.open(path, 'read'));
    try {
      const payloads: Uint8Array[] = [];
      for await (const payload of snapshotPayloads(reader)) payloads.push(payload);
      // The first two are the metadata and the sessions.
      return payloads.slice(2);
    } finally {
      await reader.close();
    }
  } catch (thrown) {
    throw toStorageError(thrown, `read ${path}`);
  }
}
