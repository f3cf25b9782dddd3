import { Readable } from 'node:stream';
import { listGroups, listQueues, listUsers, partitionName, readMetadata } from '@streambus/client/admin';
import { withDeadline } from '@streambus/runtime';
import type { CliContext } from '../base/context.ts';
import { type ConnectionOptions, readConnection } from '../client/connection.ts';
import { createTransport } from '../client/transport.ts';
import type { NamedThing } from './allowed-values.ts';

/** Long enough for a nearby broker, and short enough for interactive completion. */
const timeoutMs = 1500;
const what = 'cannot complete';

/**
 * Asks the cluster for names.
 *
 * @param options - as they are on the command line; the environment has the rest
 * @returns an empty list if no broker responds quickly, or one of the options is invalid
 */
export async function findClusterNames(
  of: NamedThing,
  typed: string,
  options: ConnectionOptions,
  context: CliContext,
): Promise<readonly string[]> {
  const names = ask(of, typed, options, context).catch(() => []);
  return (await withDeadline(names, { clock: context.clock, timeoutMs })) ?? [];
}

async function ask(
  of: NamedThing,
  typed: string,
  options: ConnectionOptions,
  context: CliContext,
): Promise<readonly string[]> {
  // A password is never asked for here.
  const connection = await readConnection(options, { ...context, stdin: Readable.from([]) });
  const transport = createTransport(connection, what);
  if (of === 'group') return (await listGroups(transport)).groups.map(({ group }) => group);
  if (of === 'queue') return listQueues(transport);
  if (of === 'user') return (await listUsers(transport)).map(({ user }) => user);
  const { brokers, topics, partitions } = await readMetadata(transport, of === 'broker' ? [] : undefined);
  if (of === 'broker') return Array.from(brokers.keys(), String).sort();
  if (of === 'topic') return [...topics.keys()];
  // The partitions of a topic are offered once its name is typed.
  return [...topics.keys(), ...partitions.filter(({ topic }) => typed.startsWith(topic)).map(partitionName)].sort();
}
