import {
  createMetadataStateMachine,
  type MetadataStateMachine,
  type MetadataStore,
  metadataFeature,
  type Partition,
} from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { BrokerSession } from './broker-session.ts';
import { reportLostReplicas } from './lost-replicas.ts';

const clock = createManualClock();

/** Brokers 1 and 2 with a topic of two partitions on both, of which all records are on both. */
async function cluster(level: 0 | 1) {
  const machine = createMetadataStateMachine();
  const method = (kind: string) => async (fields: object) => {
    const response = machine.apply({ kind, ...fields } as never);
    if (response.status === 'refused') throw new Error(response.refusal.message);
    return response.result;
  };
  const store = {
    get state() {
      return machine.state;
    },
    submit: async (command: never) => machine.apply(command),
    read: async () => machine.state,
    subscribe: (listener: never) => machine.onDelta(listener),
    unfenceBroker: method('unfenceBroker'),
    reportLostReplicas: method('reportLostReplicas'),
  } as unknown as MetadataStore;
  const sessions = [session(1, store), session(2, store)] as const;
  for (const each of sessions) await each.register();
  if (level > 0) machine.apply({ kind: 'setFeatureLevel', name: metadataFeature, level });
  for (const each of sessions) await each.activate();
  const placement = {
    kind: 'explicit',
    replicas: [
      [1, 2],
      [1, 2],
    ],
  } as const;
  const topicId = '00000000-0000-4000-8000-000000000001';
  machine.apply({ kind: 'createTopic', name: 't', topicId, placement });
  return { machine, store, session: sessions[0] };
}

function session(brokerId: number, store: MetadataStore): BrokerSession {
  const incarnations: string[] = [];
  const noteIncarnation = async (incarnation: string): Promise<void> => void incarnations.push(incarnation);
  const unsynced = { mayBeLost: false };
  const onReplaced = (error: Error): void => {
    throw error;
  };
  return new BrokerSession(
    { brokerId, endpoints: [{ listener: 'kafka', host: 'h', port: 1 }], onReplaced },
    {
      store,
      clock,
      logger: silentLogger,
      random: createSeededRandom(brokerId),
      dataDirectory: { incarnations, saveIncarnation: noteIncarnation, unsynced },
    },
  );
}

function partitions({ state }: MetadataStateMachine): readonly Partition[] {
  return state.topics.get('t')?.partitions ?? [];
}

const lost = [{ name: 't', partition: 0, lacks: 'tail' }] as const;

describe('replicas that lost records', () => {
  it('leave the in-sync and the eligible replicas, without an effect on others', async () => {
    const { machine, store, session: own } = await cluster(1);
    await reportLostReplicas({ store, session: own, brokerId: 1 }, lost);
    expect(partitions(machine)).toMatchObject([
      { leader: 2, isr: [2], eligibleReplicas: [], lostReplicas: [{ brokerId: 1, lacks: 'tail' }] },
      { leader: 1, isr: [1, 2] },
    ]);
  });

  it('count for the whole broker below metadata level 1, and it rejoins automatically', async () => {
    const { machine, store, session: own } = await cluster(0);
    const { epoch, incarnation } = own;
    await reportLostReplicas({ store, session: own, brokerId: 1 }, lost);
    expect(partitions(machine)).toMatchObject([
      { leader: 2, isr: [2], eligibleReplicas: [] },
      { leader: 2, isr: [2], eligibleReplicas: [] },
    ]);
    expect(own.epoch).toBeGreaterThan(epoch);
    expect(own.incarnation).not.toBe(incarnation);
    await clock.settle();
    expect(machine.state.brokers.get(1)).toMatchObject({ incarnation: own.incarnation, status: 'active' });
  });
});
