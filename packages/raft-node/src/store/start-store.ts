import { checkArgument, is } from '@streambus/runtime';
import type { AnyChannel } from '@streambus/transport';
import type { RaftNodeWithMessenger, StartRaftNodeDependencies } from '../api/start-options.ts';
import { createProblemReport } from '../errors/report-problem.ts';
import { readStartDependencies, readStoreOptions } from '../start/options.ts';
import { startNode } from '../start/start-raft-node.ts';
import type { StartStoreOptions, Store } from './api.ts';
import { Indexer } from './indexer.ts';
import { createStore, withStoreDefaults } from './store.ts';
import { StoreMachine } from './store-machine.ts';
import { checkTableSettings } from './table.ts';

/** Starts a replica whose `node.messenger` carries the application's `channels` on the node's own connections. */
export function startStore(
  options: StartStoreOptions & { readonly channels: readonly AnyChannel[] },
  dependencies?: StartRaftNodeDependencies,
): Promise<Store<RaftNodeWithMessenger>>;
/**
 * Starts one replica of a store. Resolves when it has applied its own log and listens, without waiting for other nodes:
 * transactions and reads wait for a leader.
 *
 * @throws RaftNodeError as `startRaftNode`
 * @throws TransportError as `startRaftNode`
 */
export function startStore(options: StartStoreOptions, dependencies?: StartRaftNodeDependencies): Promise<Store>;
export async function startStore(options: StartStoreOptions, dependencies?: StartRaftNodeDependencies): Promise<Store> {
  checkArgument('options', options, is.object);
  const settings = readStoreOptions(options);
  checkTableSettings('startStore', settings.tables, settings.expiryGraceMs);
  const environment = readStartDependencies(dependencies);
  const stateMachine = new StoreMachine(createProblemReport(settings.logger, settings.nodeId, settings.clusterId));
  const node = await startNode('startStore', { ...withStoreDefaults(settings), stateMachine }, environment);
  const indexer = new Indexer(node, stateMachine, environment.clock, settings.tables);
  await indexer.catchUp();
  return createStore(node, stateMachine, settings, environment.clock, indexer);
}
