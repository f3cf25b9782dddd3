import { createMetadataStateMachine, type MetadataCommand, supportedFeatures } from '@streambus/metadata';
import { delay, silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { moveRemainingLeaders } from './remaining-leaders.ts';

const first = { brokerId: 1, incarnation: 'a' } as const;
const demotion = { stage: 'demoted', symptom: 'operator', sinceMs: 0 } as const;

it.each<[string, MetadataCommand, MetadataCommand]>([
  ['drained', { kind: 'drainBroker', ...first }, { kind: 'unfenceBroker', ...first }],
  ['demoted', { kind: 'updateBroker', ...first, demotion }, { kind: 'updateBroker', ...first, demotion: null }],
])('moves the last leadership of a %s broker, and does not undo a resume', async (_name, setAside, resume) => {
  const machine = createMetadataStateMachine();
  const apply = (command: MetadataCommand): void => expect(machine.apply(command).status).toBe('applied');
  const partition = () => machine.state.topics.get('t')?.partitions[0] ?? expect.fail();
  const setIsr = (ids: readonly number[]): void => {
    const { partitionEpoch } = partition();
    apply({
      kind: 'changePartition',
      name: 't',
      partition: 0,
      partitionEpoch,
      isr: ids.map((brokerId) => ({ brokerId })),
    });
  };
  for (const brokerId of [1, 2]) {
    const endpoints = [{ listener: 'k', host: 'h', port: 1 }];
    apply({ kind: 'registerBroker', brokerId, incarnation: 'a', endpoints, supportedFeatures });
    apply({ kind: 'unfenceBroker', brokerId, incarnation: 'a' });
  }
  apply({ kind: 'setFeatureLevel', name: 'streambus.metadata', level: 17 });
  const topicId = '00000000-0000-4000-8000-000000000001';
  apply({ kind: 'createTopic', name: 't', topicId, placement: { kind: 'explicit', replicas: [[1, 2]] } });
  setIsr([1]);
  apply(setAside);

  const store = {
    get state() {
      return machine.state;
    },
    subscribe: (listener: Parameters<typeof machine.onDelta>[0]) => machine.onDelta(listener),
    read: async () => machine.state,
    async submit(command: MetadataCommand) {
      apply(resume);
      return machine.apply(command) as never;
    },
  };
  const clock = createManualClock();
  const stop = moveRemainingLeaders({ store, clock, logger: silentLogger });
  await clock.until(delay(clock, 10));
  expect(partition().leader).toBe(1);
  setIsr([1, 2]);
  await clock.until(delay(clock, 10));
  stop();
  const { status, demotion: left } = machine.state.brokers.get(1) ?? expect.fail();
  expect([partition().leader, status, left]).toEqual([2, 'active', undefined]);
});
