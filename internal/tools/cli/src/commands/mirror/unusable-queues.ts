// Serves target clusters below metadata level 19. An earlier broker copies the log of a queue that it cannot load, and
// reports the copy as complete.

import { type AdminTransport, ClientError, describeQueue, readMetadata } from '@streambus/client/admin';
import { manageQueue } from '@streambus/kafka';
import { delay } from '@streambus/runtime';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import type { CommonOptions } from '../../client/common-options.ts';
import { readConnection } from '../../client/connection.ts';
import { createTransport } from '../../client/transport.ts';
import { warn } from '../../output/warning.ts';
import { type Mirror, unusableQueue } from './output.ts';

/** A stop reloads the queue, which ends the requests that wait for it. */
const maxAttempts = 3;
const backoffMs = 300;

/** Adds to `missing` the mirror's queues that this cluster cannot load. Warns of those that it cannot check. */
export async function withUnusableQueues(options: CommonOptions, context: CliContext, mirror: Mirror): Promise<Mirror> {
  const names = [...new Set(mirror.partitions.map(({ topic }) => topic))];
  if (mirror.missing === null || names.length === 0) return mirror;
  const what = `cannot check the queues of the mirror ${mirror.name}`;
  const transport = createTransport(await readConnection(options, context), what, { returnsErrorsOf: manageQueue });
  const missing = [...mirror.missing];
  for (const name of await findUnusableQueues(transport, context, names)) {
    missing.push({
      kind: unusableQueue,
      topic: name,
      partition: -1,
      offsets: 0,
      message: `this cluster cannot load the queue ${name} (KAFKA_STORAGE_ERROR), probably because the source has a later version; upgrade the brokers here, whose logs name the cause`,
      item: name,
      remedy: '',
    });
  }
  return { ...mirror, missing };
}

export async function findUnusableQueues(
  transport: AdminTransport,
  context: CliContext,
  names: readonly string[],
): Promise<string[]> {
  const onError = (thrown: unknown): undefined => {
    if (!(thrown instanceof CliError || thrown instanceof ClientError)) throw thrown;
    warn(context, thrown.message, 'SB_PARTIAL_RESULT');
  };
  const metadata = await readMetadata(transport, names).catch(onError);
  const unusable: string[] = [];
  for (const { name, isQueue, hasJobControl } of metadata?.topics.values() ?? [])
    if (isQueue && !hasJobControl && (await canLoad(transport, context, name).catch(onError)) === false)
      unusable.push(name);
  return unusable;
}

async function canLoad(transport: AdminTransport, { clock }: CliContext, queue: string): Promise<boolean> {
  for (let attempt = 1; ; attempt++) {
    try {
      await describeQueue(transport, queue);
      return true;
    } catch (thrown) {
      const error = thrown instanceof ClientError ? thrown.kafkaError : undefined;
      if (error === 'KAFKA_STORAGE_ERROR') return false;
      if (error !== 'NOT_LEADER_OR_FOLLOWER' || attempt === maxAttempts) throw thrown;
      await delay(clock, backoffMs);
    }
  }
}
