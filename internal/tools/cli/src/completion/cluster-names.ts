import { Readable } from 'node:stream';
import { apis } from '@streambus/kafka';
import type { CliContext } from '../base/context.ts';
import { type ConnectionOptions, readConnection } from '../client/connection.ts';
import { connectToGroups } from '../client/groups/found-groups.ts';
import { listGroups } from '../client/groups/listed-groups.ts';
import { createBrokerCalls } from '../client/protocol-call.ts';
import { listUsers } from '../client/scram-users.ts';
import type { NamedThing } from './allowed-values.ts';

/** Longer than a broker nearby needs, and short enough to wait for. */
const patienceMs = 1500;
/** Every Kafka broker since 2.4 has it. */
const metadataVersion = 9;
const what = 'cannot complete';

/**
 * Asks the cluster for names.
 *
 * @param options - as they are on the command line; the environment has the rest
 * @returns an empty list if no broker answers soon, or one of the options is wrong
 */
export async function findClusterNames(
  of: NamedThing,
  typed: string,
  options: ConnectionOptions,
  context: CliContext,
): Promise<readonly string[]> {
  const late = Promise.withResolvers<readonly string[]>();
  const timer = context.clock.setTimer(patienceMs, () => late.resolve([]));
  try {
    return await Promise.race([ask(of, typed, options, context), late.promise]);
  } catch {
    return [];
  } finally {
    timer.cancel();
  }
}

async function ask(
  of: NamedThing,
  typed: string,
  options: ConnectionOptions,
  context: CliContext,
): Promise<readonly string[]> {
  // A password is never asked for here.
  const connection = await readConnection(options, { ...context, stdin: Readable.from([]) });
  if (of === 'group') {
    const { cluster, call } = await connectToGroups(connection, what);
    return (await listGroups(cluster, call)).groups.map(({ group }) => group).sort();
  }
  const call = createBrokerCalls(connection, what);
  if (of === 'user') return (await listUsers(call)).map(({ user }) => user);
  const request = { topics: of === 'broker' ? [] : null, allowAutoTopicCreation: false };
  const { topics, brokers } = await call(apis.metadata, request, metadataVersion);
  if (of === 'broker') return brokers.map(({ nodeId }) => String(nodeId)).sort();
  const names = topics.flatMap(({ name }) => name ?? []);
  if (of === 'topic') return names.sort();
  // The partitions of a topic are offered when its name is there.
  const partitions = topics
    .filter(({ name }) => name !== null && typed.startsWith(name))
    .flatMap((topic) => topic.partitions.map(({ partitionIndex }) => `${topic.name}-${partitionIndex}`));
  return [...names, ...partitions].sort();
}
