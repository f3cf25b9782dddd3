import { defineOptions, is, type OptionsReader } from '@streambus/runtime';
import * as z from 'zod/mini';
import { commonFields } from '../driver/settings.ts';
import { invalidOptions } from '../errors/errors.ts';
import { defineEnvironment } from '../storage/environment.ts';
import { type FoundClusterDependencies, foundCluster } from '../storage/found-cluster.ts';
import { importTables } from './export.ts';
import { snapshotPieces } from './snapshot.ts';

export interface FoundStoreOptions {
  /** Use a new one, so that nodes of the original cluster cannot connect. */
  readonly clusterId: string;
  readonly nodeId: number;
  /** An empty directory, or one that does not exist. */
  readonly directory: string;
  /** The result of `store.export()`. */
  readonly state: Uint8Array;
}

const readOptions: OptionsReader<FoundStoreOptions> = defineOptions(
  'foundStore',
  () => {
    const { clusterId, nodeId } = commonFields();
    const directory = z.string().check(z.minLength(1));
    return z.strictObject({ clusterId, nodeId, directory, state: z.custom<Uint8Array>(...is.bytes) });
  },
  invalidOptions,
);
const readDependencies = defineEnvironment('foundStore');

/**
 * Writes the directory of the first node of a new cluster, with the tables of an export. The whole export is verified
 * before anything is written. Start the node with `startStore`, and then add the other nodes.
 *
 * @throws RaftNodeError `RAFT_NODE_EXPORT_INVALID`, and as {@link foundCluster}
 */
export async function foundStore(options: FoundStoreOptions, dependencies?: FoundClusterDependencies): Promise<void> {
  const environment = readDependencies(dependencies);
  const { state, ...node } = readOptions(options);
  const tables = await importTables(state, environment.clock);
  await foundCluster({ ...node, state: snapshotPieces(tables) }, environment);
}
