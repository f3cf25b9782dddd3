import type { RaftNode, RaftNodeObserver, RaftNodeStatus, Store, StoreStatus } from '@streambus/raft-node';
import { Counter, exponentialBuckets, Gauge, Histogram, type Registry } from 'prom-client';

/** Records latencies. Pass the result to the node as its `observer`. */
export function observeLatencies(registry: Registry): RaftNodeObserver {
  const timer = (name: string, help: string) => {
    const buckets = exponentialBuckets(0.001, 4, 8);
    const histogram = new Histogram({ name: `raft_${name}_seconds`, help, buckets, registers: [registry] });
    return (durationMs: number) => histogram.observe(durationMs / 1000);
  };
  return {
    onCommit: timer('commit', 'Time from a proposal of this node to its commit.'),
    onAppend: timer('append', 'Time until entries are durable on this node.'),
    onSnapshot: timer('snapshot', 'Time to write a snapshot.'),
  };
}

/** Exports the status, which is read at each scrape. */
export function exportStatus(registry: Registry, node: RaftNode): void {
  const registers = [registry];
  const gauge = (name: string, help: string, read: (status: RaftNodeStatus) => number | boolean) =>
    new Gauge({
      name: `raft_${name}`,
      help,
      registers,
      collect() {
        this.set(Number(read(node.status())));
      },
    });
  gauge('running', '0 if the node has failed, was stopped or has a full disk.', ({ phase }) => phase === 'running');
  gauge('removed', '1 if the node was removed from its cluster.', ({ isRemoved = false }) => isRemoved);
  gauge('has_leader', '1 if the node knows a leader.', ({ leader }) => leader !== 0);
  gauge('is_leader', '1 if the node leads.', ({ role }) => role === 'leader');
  gauge('term', 'The current term.', ({ term }) => term);
  gauge('applied_index', 'The last applied entry.', ({ applied }) => applied);
  gauge('log_bytes', 'Entries after the last snapshot; at most maxLogBytes.', ({ logBytes }) => logBytes);
  gauge('queued_proposals', 'Proposals without a result.', ({ queuedProposals }) => queuedProposals);
  gauge('waiting_reads', 'Linearizable reads that wait.', ({ waitingReads }) => waitingReads);

  new Gauge({
    name: 'raft_member_lag_entries',
    help: 'Entries that a member lacks. Only the leader reports this.',
    labelNames: ['member'],
    registers,
    collect() {
      const { progress, lastIndex } = node.status();
      this.reset();
      for (const [member, { match }] of progress) this.set({ member }, lastIndex - match);
    },
  });

  const leaders = new Counter({ name: 'raft_leader_changes_total', help: 'New leaders that were seen.', registers });
  node.subscribe((event) => {
    if (event.type === 'leader' && event.leader !== 0) leaders.inc();
  });
}

/** Exports the size of a store and its callers. Call {@link exportStatus} for its node too. */
export function exportStore(registry: Registry, store: Store<RaftNode>): void {
  const registers = [registry];
  const gauge = (name: string, help: string, field: Exclude<keyof StoreStatus, 'tables'>) =>
    new Gauge({
      name: `raft_store_${name}`,
      help,
      registers,
      collect() {
        this.set(store.status()[field]);
      },
    });
  gauge('rows', 'Rows in all tables.', 'rows');
  gauge('bytes', 'Keys and values in all tables.', 'bytes');
  gauge('warning_bytes', 'The size from which the heap may fill up.', 'warningBytes');
  gauge('running_transactions', 'Transactions in progress; at most 1,024.', 'runningTransactions');
  gauge('waiting_transactions', 'Transactions that wait behind the running ones.', 'waitingTransactions');

  new Gauge({
    name: 'raft_store_table_bytes',
    help: 'Keys and values in a table.',
    labelNames: ['table'],
    registers,
    collect() {
      this.reset();
      for (const { name, bytes } of store.status().tables) this.set({ table: name }, bytes);
    },
  });
}
