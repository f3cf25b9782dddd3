import type { RaftNode, Store, StoreTableOptions } from '@streambus/raft-node';
import { startTestCluster, type TestCluster } from '@streambus/raft-node/testing';
import { createStore } from '../../src/store/store.ts';
import { StoreMachine } from '../../src/store/store-machine.ts';

interface IndexedCluster extends TestCluster<StoreMachine> {
  /** The codes and causes of all warnings. */
  readonly warnings: readonly string[];
  store(id: number): Store<RaftNode>;
}

/** Appends conditions unchecked, as 0.3.0 does. */
class UncertifyingMachine extends StoreMachine {
  override reviewProposals(proposals: readonly Uint8Array[]): readonly Uint8Array[] {
    return proposals;
  }
}

export async function startIndexedCluster(options: StoreTableOptions, certifies = true): Promise<IndexedCluster> {
  const warnings: string[] = [];
  const Machine = certifies ? StoreMachine : UncertifyingMachine;
  const settings = { tickIntervalMs: 100, electionTimeoutTicks: 10, maxProposalBytes: 8192 };
  const cluster = await startTestCluster(
    () => new Machine((_level, message, { code, err }) => warnings.push(`${code}: ${err?.message ?? message}`)),
    { ...settings, storage: 'memory', messageDelayMs: 1, waitsForOutcome: false },
  );
  const stores = cluster.living.map(({ id, node, machine }) =>
    createStore(node, machine, { ...settings, ...options, nodeId: id }, cluster.clock),
  );
  return Object.assign(cluster, { warnings, store: (id: number) => stores[id - 1] as Store<RaftNode> });
}
