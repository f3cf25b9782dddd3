import type { Raft } from '@streambus/raft';
import type { PeerNetwork } from '../peers/peer-network.ts';
import type { ReplicaStorage } from '../storage/replica-storage.ts';
import type { ExchangeDependencies } from './exchange-parts.ts';
import { SnapshotExchange } from './snapshot-exchange.ts';
import { pieceBytes } from './transfer-limits.ts';

export interface ExchangeNode
  extends Pick<
    ExchangeDependencies,
    'clock' | 'random' | 'logger' | 'observer' | 'emit' | 'self' | 'enter' | 'electionTimeoutTicks'
  > {
  readonly raft: Raft;
  readonly storage: ReplicaStorage;
  readonly network: PeerNetwork | undefined;
}

export function createExchange(
  { raft, storage, network, ...node }: ExchangeNode,
  entrance: Pick<ExchangeDependencies, 'step' | 'onUnusable'>,
): SnapshotExchange {
  return new SnapshotExchange({
    ...node,
    ...entrance,
    snapshots: storage.snapshots,
    pieceBytes: Math.min(pieceBytes, network?.maxPayloadBytes ?? pieceBytes),
    send: (to, bytes) => network?.sendSnapshot(to, bytes) ?? 'unknown-peer',
    term: () => raft.term,
    commit: () => raft.commit,
    report: (to, status) => raft.reportSnapshot(to, status),
  });
}
