import {
  type CommandAnswer,
  type CommandKind,
  type CommandOf,
  createMetadataStateMachine,
  type MetadataStateMachine,
  type SingleCommand,
  submitEach,
} from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import type { TransportListener } from '@streambus/transport';
import { describe, expect, it } from 'vitest';
import { finishReassignments } from './reassignment-completion.ts';

const topicId = '00000000-0000-4000-8000-000000000001';

/** Four brokers, and a topic on the first two. */
function cluster(partitionCount: number): MetadataStateMachine {
  const machine = createMetadataStateMachine();
  for (const brokerId of [1, 2, 3, 4]) {
    const endpoints = [{ listener: 'k', host: 'h', port: 1 }];
    machine.apply({ kind: 'registerBroker', brokerId, incarnation: 'first', endpoints });
    machine.apply({ kind: 'unfenceBroker', brokerId, incarnation: 'first' });
  }
  const replicas = Array.from({ length: partitionCount }, () => [1, 2]);
  machine.apply({ kind: 'createTopic', name: 't', topicId, placement: { kind: 'explicit', replicas } });
  return machine;
}

/** Connections to the other brokers, except the absent ones. */
function transportOf(absent: Set<number> = new Set()) {
  let up = (_peer: never): void => {};
  return {
    nodeId: 1 as never,
    connectedPeers: () => [2, 3, 4].filter((id) => !absent.has(id)).map((id) => ({ id }) as never),
    subscribe: (listener: TransportListener) => {
      up = listener.onPeerUp ?? up;
      return () => {};
    },
    connect(id: number): void {
      absent.delete(id);
      up({ id } as never);
    },
  };
}

/** A store that proposes to this machine alone, and keeps what was asked. */
function storeOf(machine: MetadataStateMachine, failures: Error[] = []) {
  const asked: (readonly SingleCommand[])[] = [];
  return {
    asked,
    get state() {
      return machine.state;
    },
    subscribe: (listener: Parameters<MetadataStateMachine['onDelta']>[0]) => machine.onDelta(listener),
    read: async () => machine.state,
    async submit<Kind extends CommandKind>(command: CommandOf<Kind>): Promise<CommandAnswer<Kind>> {
      const failure = failures.shift();
      if (failure !== undefined) throw failure;
      if (command.kind === 'batch') asked.push((command as CommandOf<'batch'>).commands);
      return machine.apply(command) as CommandAnswer<Kind>;
    },
  };
}

function move(partition: number, targetReplicas: readonly number[]): CommandOf<'beginReassignment'> {
  return { kind: 'beginReassignment', name: 't', partition, targetReplicas };
}

function everybodyInSync(machine: MetadataStateMachine, partition: number): void {
  const moving = machine.state.topics.get('t')?.partitions[partition];
  if (moving === undefined) throw new Error(`there is no partition ${partition}`);
  const { partitionEpoch, replicas } = moving;
  const isr = replicas.map((brokerId) => ({ brokerId }));
  machine.apply({ kind: 'changePartition', name: 't', partition, partitionEpoch, isr });
}

const replicasOf = ({ state }: MetadataStateMachine): (readonly number[])[] =>
  state.topics.get('t')?.partitions.map(({ replicas }) => replicas) ?? [];

describe('completing reassignments', () => {
  it('uses one entry for all that are ready', async () => {
    const clock = createManualClock();
    const machine = cluster(3);
    const store = storeOf(machine);
    const end = finishReassignments({ store, clock, logger: silentLogger, transport: transportOf() });
    for (const partition of [0, 1, 2]) machine.apply(move(partition, [3, 4]));
    await clock.settle();
    expect(store.asked).toEqual([]);
    for (const partition of [0, 2]) everybodyInSync(machine, partition);
    await clock.settle();
    expect(store.asked.map((commands) => commands.length)).toEqual([2]);
    expect(replicasOf(machine)).toEqual([
      [3, 4],
      [3, 4, 1, 2],
      [3, 4],
    ]);
    expect(machine.state.topics.get('t')?.partitions[0]).toMatchObject({ leader: 3, isr: [3, 4] });
    end();
    everybodyInSync(machine, 1);
    await clock.settle();
    expect(replicasOf(machine)[1]).toEqual([3, 4, 1, 2]);
  });

  it('waits for a broker that is not connected: only the replicas to be removed may have its records', async () => {
    const clock = createManualClock();
    const machine = cluster(1);
    const transport = transportOf(new Set([3]));
    const end = finishReassignments({ store: storeOf(machine), clock, logger: silentLogger, transport });
    machine.apply(move(0, [3]));
    everybodyInSync(machine, 0);
    await clock.advance(10_000);
    expect(replicasOf(machine)).toEqual([[3, 1, 2]]);
    transport.connect(3);
    await clock.settle();
    expect(replicasOf(machine)).toEqual([[3]]);
    end();
  });

  it('continues the work of the previous controller, and retries after a failure', async () => {
    const clock = createManualClock();
    const machine = cluster(1);
    machine.apply(move(0, [3]));
    everybodyInSync(machine, 0);
    const store = storeOf(machine, [new Error('no leader is known')]);
    // As the real store does: first comes everything that there is.
    const end = finishReassignments({
      clock,
      logger: silentLogger,
      transport: transportOf(),
      store: {
        ...store,
        state: machine.state,
        subscribe: (listener) => {
          const partitions = machine.state.topics.get('t')?.partitions ?? [];
          const changes = partitions.map((after, partition) => ({
            name: 't',
            topicId,
            partition,
            before: undefined,
            after,
          }));
          listener({ partitions: changes } as never, machine.state);
          return machine.onDelta(listener);
        },
      },
    });
    await clock.settle();
    expect(replicasOf(machine)).toEqual([[3, 1, 2]]);
    await clock.advance(1000);
    expect(replicasOf(machine)).toEqual([[3]]);
    end();
  });
});

describe('independent commands', () => {
  it('are applied in two entries when some of them are rejected', async () => {
    const machine = cluster(50);
    const store = storeOf(machine);
    const commands = Array.from({ length: 100 }, (_, partition) => move(partition, [3, 4]));
    const refusals = await submitEach({ store, clock: createManualClock() }, commands);
    expect(refusals.map((refusal) => refusal?.code)).toEqual([
      ...Array.from({ length: 50 }, () => undefined),
      ...Array.from({ length: 50 }, () => 'UNKNOWN_PARTITION'),
    ]);
    expect(store.asked.map(({ length }) => length)).toEqual([100, 50]);
    expect(replicasOf(machine)).toEqual(Array.from({ length: 50 }, () => [3, 4, 1, 2]));
  });
});
