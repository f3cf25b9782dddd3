import { describe, expect, it } from 'vitest';
import type { ClusterBrokers } from '../../client/cluster-brokers.ts';
import type { FoundTransaction, OpenTransaction } from '../../client/transactions.ts';
import { withoutDoubt, withoutDoubtful } from './hanging.ts';

function transaction(state: string): OpenTransaction {
  const transactionalId = state === 'Hanging' ? null : 'billing-1';
  return { transactionalId, state, producerId: 17, producerEpoch: 0, sinceMs: 0, timeoutMs: null, partitions: [] };
}

function found(state: string): FoundTransaction {
  return { transaction: transaction(state), coordinator: state === 'Hanging' ? undefined : 1, hanging: [] };
}

/** Brokers 1 and 2, with these leaders of the partitions of the transaction log. */
function cluster(...leaderIds: number[]): Pick<ClusterBrokers, 'topics' | 'brokerIds'> {
  const partitions = leaderIds.map((leaderId, partitionIndex) => ({
    errorCode: 0,
    partitionIndex,
    leaderId,
    leaderEpoch: 0,
    replicaNodes: [],
    isrNodes: [],
    offlineReplicas: [],
  }));
  const name = '__transaction_state';
  const topic = { errorCode: 0, name, topicId: '', isInternal: true, partitions, topicAuthorizedOperations: 0 };
  return { brokerIds: [1, 2], topics: [topic] };
}

describe('a transaction that no coordinator knows', () => {
  const all = [transaction('Ongoing'), transaction('Hanging')];

  it('hangs if all coordinators were asked', () => {
    expect(withoutDoubtful(cluster(1, 2), all)).toEqual(all);
    expect(withoutDoubt(cluster(1, 2), found('Hanging'))).toEqual(found('Hanging'));
  });

  it.each([
    ['no leader', -1],
    ['a leader that is gone', 3],
  ])('may not hang if one has %s', (_name, leaderId) => {
    expect(withoutDoubtful(cluster(1, leaderId), all)).toEqual([transaction('Ongoing')]);
    expect(withoutDoubt(cluster(1, leaderId), found('Ongoing'))).toEqual(found('Ongoing'));
    expect(() => withoutDoubt(cluster(1, leaderId), found('Hanging'))).toThrow(
      'cannot tell whether the transaction of producer 17 hangs: __transaction_state-1 has no leader',
    );
  });
});
