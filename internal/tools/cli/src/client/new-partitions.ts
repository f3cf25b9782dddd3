import { apis } from '@streambus/kafka';
import type { CallBroker } from './protocol-call.ts';
import { refusal } from './setting-plan.ts';

/** Kafka's brokers support it since 2.8. */
const createPartitionsVersion = 2;
const timeoutMs = 15_000;

/**
 * Increases the number of partitions of each topic, or only checks whether the broker accepts it.
 *
 * @throws CliError with the first error
 */
export async function addPartitions(
  call: CallBroker,
  topics: readonly string[],
  count: number,
  { validateOnly }: { readonly validateOnly: boolean },
): Promise<void> {
  const request = { topics: topics.map((name) => ({ name, count, assignments: null })), timeoutMs, validateOnly };
  const { results } = await call(apis.createPartitions, request, createPartitionsVersion);
  const refused = results.find(({ errorCode }) => errorCode !== 0);
  if (refused !== undefined) {
    const right = { operation: 'alter', type: 'topic', name: refused.name } as const;
    throw refusal(`cannot change ${refused.name}`, refused, { user: call.user, right });
  }
}
