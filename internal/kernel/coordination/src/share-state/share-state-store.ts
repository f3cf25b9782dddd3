import type { PeerRpc } from '@streambus/broker-api';
import { CoordinatorError, type ShareStateCoordinator, type ShareStateStore } from '@streambus/coordinator';
import { shareStateTopicName } from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import { Backoff, type Clock, delay, type Logger, type Random } from '@streambus/runtime';
import type { CoordinatorTopic } from '../state-topics/coordinator-topic.ts';
import { CoordinatorCalls } from './share-state-calls.ts';
import { errorOf, type OperationInput, operations, type Result, stateOf, summaryOf } from './share-state-operations.ts';

/** Time for another broker to take over as the coordinator. Beyond it, the caller has to try again. */
const takeoverMs = 10_000;

const retryWait = { minMs: 20, maxMs: 500 };

/** Errors after which the coordinator is looked up again. */
const movedCodes: readonly string[] = ['NOT_COORDINATOR', 'COORDINATOR_LOAD_IN_PROGRESS'];

export interface ShareStateStoreDependencies {
  readonly nodeId: number;
  /** The states that this broker coordinates. */
  readonly coordinator: ShareStateCoordinator;
  readonly topic: Pick<CoordinatorTopic, 'ensure' | 'leaderOf'>;
  readonly store: Pick<MetadataStore, 'state'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Aborted when the broker stops. */
  readonly ending: AbortSignal;
}

/**
 * Finds the coordinator of each state, here or on another broker, and calls it. Every operation is idempotent, so a
 * call is retried when its response is lost.
 */
export function createShareStateStore(dependencies: ShareStateStoreDependencies): ShareStateStore {
  const { nodeId, coordinator, topic, store, clock, random, ending } = dependencies;
  const byBroker = new Map<number, CoordinatorCalls>();

  const callsOf = (broker: number): CoordinatorCalls => {
    const present = byBroker.get(broker);
    if (present !== undefined) return present;
    const created = new CoordinatorCalls(broker, dependencies);
    byBroker.set(broker, created);
    return created;
  };

  const attempt = async <Value>(
    operation: OperationInput,
    here: () => Promise<Value>,
    read: (result: Result) => Value,
  ): Promise<Value> => {
    const leader = topic.leaderOf(coordinator.partitionFor(operation));
    if (leader === undefined)
      throw new CoordinatorError('NOT_COORDINATOR', 'no broker coordinates the state at present');
    if (leader === nodeId) return here();
    const result = await callsOf(leader).call(operation);
    const error = errorOf(result);
    if (error !== undefined) throw error;
    return read(result);
  };

  /** After a demotion for this link, the caller's group or partition has moved to a broker that reaches the coordinator. */
  const isBehindBadLink = (operation: OperationInput): boolean => {
    const { stage, peerId } = store.state.brokers.get(nodeId)?.demotion ?? {};
    return (
      stage === 'demoted' && peerId !== undefined && peerId === topic.leaderOf(coordinator.partitionFor(operation))
    );
  };

  const call = async <Value>(
    operation: OperationInput,
    here: () => Promise<Value>,
    read: (result: Result) => Value,
  ): Promise<Value> => {
    const untilMs = clock.monotonicMs() + takeoverMs;
    const backoff = new Backoff(retryWait, random);
    for (;;) {
      ending.throwIfAborted();
      try {
        return await attempt(operation, here, read);
      } catch (thrown) {
        const hasMoved = thrown instanceof CoordinatorError && movedCodes.includes(thrown.code);
        if (!hasMoved || clock.monotonicMs() >= untilMs || isBehindBadLink(operation)) throw thrown;
      }
      await delay(clock, backoff.next(), ending);
    }
  };

  /** Without the topic there are no states. */
  const hasStates = (): boolean => store.state.topics.has(shareStateTopicName);
  const nothing = (): void => undefined;
  return {
    async initialize(key, state) {
      // The first share group of the cluster needs the topic.
      await topic.ensure();
      await call(operations.initialize(key, state), () => coordinator.initialize(key, state), nothing);
    },
    read: (key, leaderEpoch) =>
      call(operations.read(key, leaderEpoch), () => coordinator.read(key, leaderEpoch), stateOf),
    write: (key, leaderEpoch, change) =>
      call(operations.write(key, leaderEpoch, change), () => coordinator.write(key, leaderEpoch, change), nothing),
    summarize: async (key) =>
      hasStates() ? call(operations.summarize(key), () => coordinator.summarize(key), summaryOf) : undefined,
    delete: (key, stateEpoch) =>
      call(operations.delete(key, stateEpoch), () => coordinator.delete(key, stateEpoch), nothing),
  };
}
