import { checkArgument, is } from '@streambus/runtime';
import type { AnyChannel, Messenger } from '@streambus/transport';
import type { RaftNode } from '../api/raft-node.ts';
import type { StateMachine } from '../api/state-machine.ts';
import { resolveOptions } from '../driver/settings.ts';
import { maxBytesRule } from '../start/options.ts';
import type { StartStoreOptions, Store } from '../store/api.ts';
import { createStore, withStoreDefaults } from '../store/store.ts';
import { StoreMachine } from '../store/store-machine.ts';
import { checkTableSettings } from '../store/table.ts';
import {
  type StoppableTestCluster,
  startTestCluster,
  type TestCluster,
  type TestClusterOptions,
} from './test-cluster.ts';

/** A {@link TestCluster} whose nodes run a store. Wait for its calls with `clock.until`. */
export interface TestStoreCluster<Node extends RaftNode = RaftNode> extends TestCluster<StateMachine> {
  /** The store of a node. After a restart it is a new one, as in a new process. */
  store(id: number): Store<Node>;
}

type TestStoreOptions = TestClusterOptions & Pick<StartStoreOptions, 'maxBytes' | 'tables' | 'expiryGraceMs'>;

/** Starts a cluster of stores whose `node.messenger` carries the application's `channels`. */
export function startTestStores(
  options: TestStoreOptions & { readonly channels: readonly AnyChannel[] },
): Promise<TestStoreCluster<RaftNode & { readonly messenger: Messenger }> & StoppableTestCluster>;
/** Starts a cluster of stores in memory, and waits for its first leader. */
export function startTestStores(options?: TestStoreOptions): Promise<TestStoreCluster & StoppableTestCluster>;
export async function startTestStores(given: TestStoreOptions = {}): Promise<TestStoreCluster & StoppableTestCluster> {
  checkArgument('options', given, is.object);
  const { maxBytes, tables, expiryGraceMs, ...options } = given;
  checkArgument('maxBytes', maxBytes, maxBytesRule);
  checkTableSettings('startTestStores', tables, expiryGraceMs);
  const { size, seed, messageDelayMs, storage, logger, channels, ...nodeOptions } = options;
  const settings = resolveOptions({ ...nodeOptions, clusterId: 'test', nodeId: 1, members: [1], storage: 'memory' });
  const cluster = await startTestCluster(() => new StoreMachine(), withStoreDefaults(options));
  const stores = new WeakMap<RaftNode, Store<RaftNode>>();
  const store = (id: number): Store<RaftNode> => {
    const { node, machine } = cluster.member(id);
    const found =
      stores.get(node) ??
      createStore(node, machine, { ...settings, maxBytes, tables, expiryGraceMs, nodeId: id }, cluster.clock);
    stores.set(node, found);
    return found;
  };
  // Rows must also expire under a leader whose store the test has not asked for.
  for (const { id } of cluster.living) store(id);
  const restartNode = cluster.restart.bind(cluster);
  const restart: TestStoreCluster['restart'] = async (id, how) => {
    await restartNode(id, how);
    store(id);
  };
  return Object.assign(cluster, { store, restart });
}
