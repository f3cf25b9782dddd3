import { type BrokerListeners, describeKnownBrokers } from '@streambus/broker-api';
import type { MetadataResponse, ResponseOf } from '@streambus/kafka';
import { delay } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { CliError } from '../base/errors.ts';
import type { ClusterDescription } from './described-cluster.ts';
import type { CommandTransport } from './transport.ts';

type KnownBrokers = ResponseOf<typeof describeKnownBrokers>;

/** Longer than an election. */
const timeoutMs = 15_000;
const retryAfterMs = 300;

/** @returns undefined if the broker is not StreamBus, or refuses the request */
export function readKnownBrokers(transport: CommandTransport): Promise<KnownBrokers | undefined> {
  return transport.call('any', describeKnownBrokers, {}, { version: 0 }).catch(ignoreRefusal);
}

/**
 * Returns the cluster as one broker knows it, if there is no controller and the broker knows why.
 *
 * @returns undefined if there is a controller, or the broker is too old to report it
 */
export async function findWithoutController(transport: CommandTransport): Promise<KnownBrokers | undefined> {
  for (const endMs = nodeClock.monotonicMs() + timeoutMs; ; await delay(nodeClock, retryAfterMs)) {
    const known = await readKnownBrokers(transport);
    if (known === undefined || known.controllerId >= 0) return undefined;
    if (known.waitsFor !== '' || nodeClock.monotonicMs() > endMs) return known;
  }
}

/** The listeners of the running brokers; empty if the broker is too old to report them. */
export async function readListeners(transport: CommandTransport): Promise<readonly BrokerListeners[]> {
  const known = await transport.call('any', describeKnownBrokers, {}).catch(ignoreRefusal);
  return known?.brokers.filter(({ status }) => status === 'active' || status === 'draining') ?? [];
}

export function ignoreRefusal(thrown: unknown): undefined {
  if (thrown instanceof CliError) return undefined;
  throw thrown;
}

/** Describes a cluster without a controller. Its metadata may still name leaders and in-sync replicas on brokers that are lost. */
export function summarizeKnown(
  { brokers, waitsFor }: KnownBrokers,
  { clusterId, topics, brokers: reachable }: Pick<MetadataResponse, 'clusterId' | 'topics' | 'brokers'>,
): ClusterDescription {
  const lost = new Set(brokers.filter(({ status }) => status === 'unreachable').map(({ brokerId }) => brokerId));
  const partitions = topics.flatMap((topic) => topic.partitions);
  return {
    clusterId,
    controller: -1,
    waitsFor,
    brokers: brokers.map(({ brokerId: id, host, port, ...broker }) => {
      // The metadata has the address of the listener that the command uses.
      const address = reachable.find(({ nodeId }) => nodeId === id) ?? { host, port };
      return {
        id,
        status: broker.status,
        address: address.host === '' ? '' : `${address.host}:${address.port}`,
        rack: broker.rack,
        machine: broker.machine,
        leaders: broker.leaderCount,
        replicas: broker.replicaCount,
        metadata: roleOf(broker.metadata),
        lag: null,
      };
    }),
    partitions: partitions.length,
    underReplicated: partitions.filter(
      ({ isrNodes, replicaNodes }) => isrNodes.filter((id) => !lost.has(id)).length < replicaNodes.length,
    ).length,
    offline: partitions.filter(({ leaderId }) => leaderId < 0 || lost.has(leaderId)).length,
    singleReplicaTopics: withSingleReplica(topics),
    lostReplicas: [],
  };
}

export function withSingleReplica(topics: MetadataResponse['topics']): readonly string[] {
  return topics
    .filter(({ partitions }) => partitions.some(({ replicaNodes }) => replicaNodes.length === 1))
    .map(({ name }) => name ?? '')
    .sort();
}

function roleOf(text: string): 'leader' | 'voter' | 'learner' | 'none' {
  return text === 'leader' || text === 'voter' || text === 'learner' ? text : 'none';
}
