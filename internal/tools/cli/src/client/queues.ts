import {
  type AdminTransport,
  ClientError,
  kafkaErrorOf,
  listQueues,
  type QueueDescription,
  readMetadata,
} from '@streambus/client/admin';
import { manageQueue } from '@streambus/kafka';
import { fallbackTo } from '@streambus/runtime';
import type { Operation } from '@streambus/security';
import { didYouMean } from '@streambus/settings';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { type ConnectionOptions, readConnection } from './connection.ts';
import { describeMissingPermission } from './missing-permission.ts';
import { createTransport } from './transport.ts';

/** A command on one queue. */
export interface QueueCall {
  readonly queue: string;
  /** The beginning of error messages. */
  readonly what: string;
  /** The permission that it needs on the queue's topic. */
  readonly operation: Operation;
}

/** Runs admin operations on a queue. Errors name a missing permission, or a queue with a similar name. */
export async function withQueue<Result>(
  options: ConnectionOptions,
  context: CliContext,
  { queue, what, operation }: QueueCall,
  run: (transport: AdminTransport) => Promise<Result>,
): Promise<Result> {
  const transport = createTransport(await readConnection(options, context), what, { returnsErrorsOf: manageQueue });
  try {
    return await run(transport);
  } catch (cause) {
    if (!(cause instanceof ClientError)) throw cause;
    const { kafkaError, kafkaMessage } = cause;
    let reason = kafkaMessage ?? kafkaError ?? cause.message;
    if (kafkaError === 'TOPIC_AUTHORIZATION_FAILED') {
      // Every command looks the queue up, and only AlterConfigs does not imply Describe.
      let missing = operation === 'alterConfigs' && (await lacksDescribe(transport, queue)) ? 'describe' : operation;
      // The broker gives a reason only if the user has Write, and the change needs Read too.
      if (operation === 'write' && kafkaMessage !== undefined) missing = 'read';
      reason = describeMissingPermission(kafkaError, transport.user, {
        operation: missing,
        type: 'topic',
        name: queue,
      });
    } else if (kafkaError === 'UNKNOWN_TOPIC_OR_PARTITION')
      reason = `there is no queue ${queue}${didYouMean(queue, await listQueues(transport).catch(fallbackTo([])))}`;
    else if (cause.outcome === 'unknown' && (operation === 'write' || operation === 'delete'))
      reason += '; the change may still take effect, so check the jobs before you repeat it';
    throw new CliError('CLI_FAILED', `${what}: ${reason}`, { cause });
  }
}

/** An older broker would take a job, and ignore these options. @throws CliError */
export function requireJobFeatures(what: string, { keptJobs }: QueueDescription): void {
  if (keptJobs === undefined)
    throw new CliError('CLI_FAILED', `${what}: these job options need metadata level 16, so upgrade all brokers`);
}

/** An older broker would run a job that these options promise to drop. @throws CliError */
export function requireKeptIds(what: string, { canSelectJobs }: QueueDescription): void {
  if (canSelectJobs !== true)
    throw new CliError('CLI_FAILED', `${what}: --keep-id and --add-id need metadata level 19, so upgrade all brokers`);
}

async function lacksDescribe(transport: AdminTransport, queue: string): Promise<boolean> {
  const metadata = await readMetadata(transport, [queue]).catch(fallbackTo(undefined));
  return kafkaErrorOf(metadata?.errors.get(queue)) === 'TOPIC_AUTHORIZATION_FAILED';
}
