import { describeKnownBrokers } from '@streambus/broker-api';
import { readMetadata } from '@streambus/client/admin';
import { fallbackTo, nameSome } from '@streambus/runtime';
import type { CliContext } from '../../base/context.ts';
import { ignoreRefusal } from '../../client/known-brokers.ts';
import type { NewTopics } from '../../client/topics/topic-changes.ts';
import type { CommandTransport } from '../../client/transport.ts';
import { warn } from '../../output/warning.ts';

/**
 * Warns if the cluster's default has given new topics one replica, although it has several machines. The topics exist,
 * so a request that fails here does not fail the command.
 */
export async function warnOfSingleReplica(
  context: CliContext,
  transport: CommandTransport,
  created: readonly string[],
  { replicas }: NewTopics,
): Promise<void> {
  if (replicas !== undefined || created.length === 0) return;
  const metadata = await readMetadata(transport, created).catch(fallbackTo(undefined));
  if (metadata?.partitions[0]?.replicas.length !== 1 || metadata.brokers.size < 2) return;
  // The processes of one machine cannot hold replicas of the same partition.
  const known = await transport.call('any', describeKnownBrokers, {}).catch(ignoreRefusal);
  const machines = new Set<number | string>(
    known?.brokers.map(({ machine }) => machine) ?? Array.from(metadata.brokers.values(), ({ host }) => host),
  ).size;
  if (machines < 2) return;
  const problem = `there is only one replica of ${nameSome(created)}, so a broker that fails takes records with it`;
  const remedy = `"streambus cluster reassign --replicas ${Math.min(machines, 3)}" adds replicas. For new topics, give --replicas or set default.replication.factor`;
  warn(context, `${problem}; ${remedy}`, 'SB_SINGLE_REPLICA');
}
