import { isInternalTopic } from '@streambus/kafka';
import {
  effectiveTopicConfig,
  type MetadataDelta,
  type MetadataState,
  type MetadataStore,
  type Topic,
} from '@streambus/metadata';
import type { Logger } from '@streambus/runtime';
import type { BrokerConfig } from '@streambus/settings';

const minInsyncKey = 'min.insync.replicas';

/**
 * Warns about each new topic that has several replicas and `min.insync.replicas=1`: a record that only one replica
 * acknowledged is lost with that replica.
 *
 * @returns a function that stops it
 */
export function warnOfSingleReplicaAcks(
  config: Pick<BrokerConfig, 'nodeId' | 'minInsyncReplicas'>,
  { store, logger }: { readonly store: Pick<MetadataStore, 'subscribe'>; readonly logger: Logger },
): () => void {
  const layers = {
    brokerId: config.nodeId,
    staticConfigs: new Map([[minInsyncKey, String(config.minInsyncReplicas)]]),
  };
  const isLone = (state: MetadataState, { name, configs, partitions }: Topic): boolean =>
    !isInternalTopic(name) &&
    (partitions[0]?.replicas.length ?? 0) > 1 &&
    effectiveTopicConfig(state, configs, minInsyncKey, layers) === 1;
  const warn = ({ topicsCreated }: MetadataDelta, state: MetadataState): void => {
    for (const topic of topicsCreated) {
      if (!isLone(state, topic)) continue;
      logger.warn(
        {
          code: 'SB_MIN_INSYNC_ONE',
          topic: topic.name,
          replicas: topic.partitions[0]?.replicas.length,
          [minInsyncKey]: 1,
        },
        `a single replica may acknowledge records of topic ${topic.name}, which are lost with it: set ${minInsyncKey}=2`,
      );
    }
  };
  return store.subscribe(warn, { isFromNow: true });
}
