import type { BrokerConfig } from '@streambus/settings';
import { warnOfListeners } from '../diagnostics/client-listeners.ts';
import { warnOfEndedDemotions } from './ended-demotion-warning.ts';
import {
  addMissingInternalReplicas,
  type InternalTopicsConfig,
  setMissingInternalTopicConfigs,
} from './internal-topics.ts';
import { type LeaderRebalancingDependencies, startLeaderRebalancing } from './leader-rebalancing.ts';
import { warnOfSingleReplicaAcks } from './min-insync-warning.ts';
import { endObsoleteDemotions } from './obsolete-demotions.ts';
import { finishReassignments, type ReassignmentDependencies } from './reassignment-completion.ts';
import { moveRemainingLeaders } from './remaining-leaders.ts';
import { type LeadershipSource, whileMetadataLeader } from './while-metadata-leader.ts';

type ControllerTaskConfig = InternalTopicsConfig &
  Pick<
    BrokerConfig,
    | 'autoLeaderRebalanceEnable'
    | 'leaderImbalanceCheckIntervalSeconds'
    | 'leaderImbalancePerBrokerPercentage'
    | 'leaderRebalanceDelaySeconds'
    | 'minInsyncReplicas'
    | 'nodeId'
  >;

/**
 * Starts the tasks that the controller runs for the partitions of the cluster. They run only while this broker is the
 * controller. @returns a function that stops them
 */
export function startControllerTasks(
  config: ControllerTaskConfig,
  dependencies: ReassignmentDependencies & LeaderRebalancingDependencies & { readonly node: LeadershipSource },
): () => void {
  const balance = {
    checkIntervalMs: config.leaderImbalanceCheckIntervalSeconds * 1000,
    toleratedPercentage: config.leaderImbalancePerBrokerPercentage,
    delayMs: config.leaderRebalanceDelaySeconds * 1000,
  };
  return whileMetadataLeader(dependencies.node, () => {
    const ends = [
      finishReassignments(dependencies),
      moveRemainingLeaders(dependencies),
      endObsoleteDemotions(dependencies),
      addMissingInternalReplicas(config, dependencies),
      setMissingInternalTopicConfigs(dependencies),
      warnOfSingleReplicaAcks(config, dependencies),
      warnOfEndedDemotions(dependencies.store, dependencies.logger),
      warnOfListeners(dependencies.store, dependencies.logger),
    ];
    if (config.autoLeaderRebalanceEnable) ends.push(startLeaderRebalancing(balance, dependencies));
    return () => {
      for (const end of ends) end();
    };
  });
}
