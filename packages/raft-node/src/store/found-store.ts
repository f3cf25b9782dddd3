import { conforms, defineOptions, is, isObject, type OptionsReader, type Rule } from '@streambus/runtime';
import * as z from 'zod/mini';
import { commonFields } from '../driver/settings.ts';
import { invalidOptions } from '../errors/errors.ts';
import { addressesOf } from '../membership/member-addresses.ts';
import { addressRule } from '../peers/address-rules.ts';
import { readStoreOptions } from '../start/options.ts';
import { readPeers } from '../start/read-peers.ts';
import { defineEnvironment } from '../storage/environment.ts';
import { type FoundClusterDependencies, writeFounder } from '../storage/found-cluster.ts';
import type { StoreSize } from './api.ts';
import { importTables } from './export.ts';
import { sizeOf } from './size.ts';
import { snapshotPieces } from './snapshot.ts';

export interface FoundStoreOptions {
  /** Use a new one, so that nodes of the original cluster cannot connect. */
  readonly clusterId: string;
  readonly nodeId: number;
  /** An empty directory, or one that does not exist. */
  readonly directory: string;
  /** The addresses of all voters of the new cluster by id, as for `startStore`. Every node gets the same ones. */
  readonly peers: Readonly<Record<number, string>>;
  /** The result of `store.export()`, whole or in pieces such as a stream; or of `readSnapshotFile`. */
  readonly state: Uint8Array | Iterable<Uint8Array> | AsyncIterable<Uint8Array>;
}

const stateRule: Rule = [
  (value) =>
    Array.isArray(value)
      ? value.every((each) => conforms(each, is.bytes))
      : conforms(value, is.bytes) ||
        (isObject(value) && !ArrayBuffer.isView(value) && (Symbol.iterator in value || Symbol.asyncIterator in value)),
  'a Uint8Array, or an iterable or stream of them',
];

const readOptions: OptionsReader<FoundStoreOptions> = defineOptions(
  'foundStore',
  () => {
    const { clusterId, nodeId } = commonFields();
    const directory = z.string().check(z.minLength(1));
    const peers = z.record(z.string(), z.custom<string>(...addressRule), 'an object of addresses by node id');
    // One object can configure both calls.
    const ignored = readStoreOptions.describe().map(({ name }) => [name, z.optional(z.unknown())] as const);
    return z.strictObject({
      ...Object.fromEntries(ignored),
      clusterId,
      nodeId,
      directory,
      peers,
      state: z.custom<FoundStoreOptions['state']>(...stateRule),
    });
  },
  invalidOptions,
);
const readDependencies = defineEnvironment('foundStore');

/**
 * Writes the directory of one node of a new cluster, with the tables of an export. Call it for every node in `peers`,
 * and start them with `startStore`. Nodes that got different exports or `peers` refuse each other. The whole export is
 * verified before anything is written. Other options of `startStore` are ignored.
 *
 * @returns what the export contains. Check it: the export of an empty store is valid too
 * @throws RaftNodeError `RAFT_NODE_EXPORT_INVALID`, and as `foundCluster`
 */
export async function foundStore(
  options: FoundStoreOptions,
  dependencies?: FoundClusterDependencies,
): Promise<StoreSize> {
  const environment = readDependencies(dependencies);
  const { state, peers, clusterId, nodeId, directory } = readOptions(options);
  const node = { clusterId, nodeId, directory };
  const { members } = readPeers('foundStore', peers, nodeId);
  const tables = await importTables(ArrayBuffer.isView(state) ? [state as Uint8Array] : state, environment.clock);
  await writeFounder({ ...node, addresses: addressesOf(members), state: snapshotPieces(tables) }, environment);
  return sizeOf(tables);
}
