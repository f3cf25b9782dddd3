import type { StopHealth } from '@streambus/admin-listener';
import { findStopObstacles, type StopPartition } from '@streambus/broker-api/stop-check';
import type { PeerHealth, Quorum } from '@streambus/cluster';
import type { BrokerServices } from '@streambus/handlers';
import { effectiveTopicConfig, machineOf } from '@streambus/metadata';

const minInSyncKey = 'min.insync.replicas';
const probeTimeoutMs = 1000;

export type StopSources = Pick<BrokerServices, 'config' | 'isolation' | 'remainingDelayMs'> & {
  readonly peerHealth?: Pick<PeerHealth, 'responds'> | undefined;
};

/** Whether this broker's machine can stop, by its own metadata and the brokers that respond to it. */
export async function readStopHealth(
  { node, store, transport }: Quorum,
  { config, isolation, peerHealth, remainingDelayMs }: StopSources,
): Promise<StopHealth> {
  // A broker that has crashed or hangs is listed as running until it is fenced.
  const connected = transport?.metrics().peers.flatMap(({ id, connected }) => (connected ? id : [])) ?? [];
  const responses = await Promise.all(connected.map((id) => peerHealth?.responds(id, probeTimeoutMs)));
  const responding = new Set<number>(connected.filter((_, at) => responses[at] !== false));
  const { state } = store;
  const { leader, members } = node.status();
  const self = state.brokers.get(config.nodeId);
  if (self === undefined || leader === 0 || (isolation?.state ?? 'confirmed') !== 'confirmed')
    return {
      problems: ['this broker has no contact with the controller, so its metadata may be out of date'],
      risks: [],
    };
  const brokers = [...state.brokers.values()];
  const stopping = brokers.filter((each) => machineOf(each) === machineOf(self)).map(({ brokerId }) => brokerId);
  const working = brokers
    .filter(({ brokerId, status }) => status !== 'fenced' && responding.has(brokerId))
    .map(({ brokerId }) => brokerId);
  const layers = {
    brokerId: config.nodeId,
    staticConfigs: new Map([[minInSyncKey, String(config.minInsyncReplicas)]]),
  };
  const partitions: StopPartition[] = [];
  for (const topic of state.topics.values()) {
    const minInSync = Number(effectiveTopicConfig(state, topic.configs, minInSyncKey, layers));
    for (const [index, { replicas, isr, addingReplicas }] of topic.partitions.entries()) {
      if (replicas.some((id) => stopping.includes(id)))
        partitions.push({ name: `${topic.name}-${index}`, replicas, inSync: isr, adding: addingReplicas, minInSync });
    }
  }
  // Only the controller knows the lag of voters. It fences one whose metadata does not advance.
  const obstacles = findStopObstacles({ stopping, working, voters: members.voters, lagging: [], partitions });
  const describe = (isPermanent: boolean): readonly string[] =>
    obstacles.filter((each) => each.isPermanent === isPermanent).map(({ summary, remedy }) => `${summary}. ${remedy}`);
  const leads = stopping.some((id) => state.brokerLoads.get(id)?.leaderCount);
  const successors = leads ? working.filter((id) => !stopping.includes(id)) : [];
  const delayMs = Math.max(0, ...successors.map((id) => remainingDelayMs?.(id) ?? 0));
  return { problems: describe(false), risks: describe(true), delaySeconds: Math.ceil(delayMs / 1000) };
}
