import { BrokerError, type PeerHandler, type PeerRpc, shareStates } from '@streambus/broker-api';
import { createShareStateCoordinator, type ShareStateCoordinator, type ShareStateStore } from '@streambus/coordinator';
import { shareStateTopicName } from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import type { PartitionManager } from '@streambus/partitions';
import { type Clock, type Closers, delay, type Logger, reportIfProgrammingError, toError } from '@streambus/runtime';
import { type BrokerConfig, type BrokerPorts, limits } from '@streambus/settings';
import { type CoordinatorTopic, createCoordinatorTopic } from '../state-topics/coordinator-topic.ts';
import { createOffsetsLog, type OffsetsLogDependencies } from '../state-topics/offsets-log.ts';
import type { Topics } from '../topics/topics.ts';
import { execute } from './share-state-operations.ts';
import { createShareStateStore } from './share-state-store.ts';

/** Topics may have been deleted while no coordinator had loaded their states. */
const checkEveryMs = 60_000;
const nextStepMs = 50;

/** The services that store the deliveries of share groups. */
export interface ShareStateServices {
  /** The states that this broker coordinates. */
  readonly shareStates: ShareStateCoordinator;
  readonly shareStateTopic: CoordinatorTopic;
  /** All states of the cluster. */
  readonly shareState: ShareStateStore;
}

export interface ShareStateDependencies extends BrokerPorts {
  readonly store: MetadataStore;
  readonly partitions: PartitionManager;
  readonly contact: OffsetsLogDependencies['contact'];
  readonly beforeLoad?: OffsetsLogDependencies['beforeLoad'];
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly topics: Pick<Topics, 'createOnFirstUse'>;
}

/**
 * Creates the coordinator of the share states whose partitions this broker leads, and the routing to all other
 * coordinators.
 */
export function startShareState(
  config: BrokerConfig,
  dependencies: ShareStateDependencies,
  closers: Closers,
): ShareStateServices {
  const { clock, logger } = dependencies;
  const { nodeId } = config;
  const topic = shareStateTopicName;
  const ending = new AbortController();
  const coordinator = createShareStateCoordinator(
    {
      partitionCount: config.shareCoordinatorStateTopicNumPartitions,
      maxUpdatesPerSnapshot: config.shareCoordinatorSnapshotUpdateRecordsPerSnapshot,
      maxPendingCallsPerPartition: limits.maxPendingCallsPerPartition,
    },
    { clock, logger, log: createOffsetsLog({ ...dependencies, topic }, ending.signal) },
  );
  const shareStateTopic = createCoordinatorTopic({ ...dependencies, nodeId, topic, coordinator });
  const shared = { ...dependencies, coordinator, ending: ending.signal };
  const forgetting = forgetDeletedTopics(shared);
  closers.add(async () => {
    ending.abort(new BrokerError('BROKER_STOPPING', 'the broker is stopping'));
    shareStateTopic.stop();
    await forgetting;
    await coordinator.close();
  });
  const shareState = createShareStateStore({ ...shared, nodeId, topic: shareStateTopic });
  return { shareStates: coordinator, shareStateTopic, shareState };
}

/** Handles the operations of other brokers on states that this broker coordinates. */
export function shareStatePeerHandler(
  services: Pick<ShareStateServices, 'shareStates'>,
): PeerHandler<typeof shareStates> {
  return {
    api: shareStates,
    handle: async (_from, { operations }) => ({
      results: await Promise.all(operations.map((operation) => execute(services.shareStates, operation))),
    }),
  };
}

interface Dependencies {
  readonly coordinator: Pick<ShareStateCoordinator, 'topicIds' | 'forgetTopics'>;
  readonly store: Pick<MetadataStore, 'state' | 'read' | 'subscribe'>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly ending: AbortSignal;
}

/** Deletes the states of deleted topics, soon after the deletion, until the signal is aborted. */
export async function forgetDeletedTopics({ coordinator, store, clock, logger, ending }: Dependencies): Promise<void> {
  let wake = (): void => undefined;
  const stop = store.subscribe(({ topicsDeleted }) => {
    if (topicsDeleted.length > 0) wake();
  });
  // Avoids AbortSignal.any: Node retains such a signal while it has a listener, which would leak every broker that the
  // simulator kills.
  ending.addEventListener('abort', () => wake(), { once: true });
  const missingIn = (state: Pick<MetadataStore['state'], 'topicNamesById'>): string[] =>
    [...coordinator.topicIds()].filter((topicId) => !state.topicNamesById.has(topicId));
  while (!ending.aborted) {
    let waitMs = checkEveryMs;
    try {
      // This broker may not know a new topic yet.
      const deleted =
        missingIn(store.state).length === 0 ? [] : missingIn(await store.read({ barrier: true, signal: ending }));
      if (deleted.length > 0) {
        coordinator.forgetTopics(deleted);
        waitMs = nextStepMs;
      }
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (!ending.aborted) logger.debug({ err: toError(thrown) }, 'cannot check for deleted topics of share groups');
    }
    const woken = new AbortController();
    wake = () => woken.abort();
    if (!ending.aborted) await delay(clock, waitMs, woken.signal).catch(() => undefined);
  }
  stop();
}
