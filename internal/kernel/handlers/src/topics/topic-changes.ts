import type { ErrorName } from '@streambus/kafka';
import { MetadataError } from '@streambus/metadata';
import { toError } from '@streambus/runtime';
import { metadataErrorName } from '../responses/metadata-errors.ts';
import type { BrokerServices } from '../services/services.ts';

export type TopicServices = Pick<
  BrokerServices,
  'config' | 'clock' | 'disks' | 'logger' | 'store' | 'authorizer' | 'topics' | 'topicConfigs'
>;

/** As in Kafka's controller: more would block the metadata, and all requests that wait for it, for too long. */
export const maxPartitionsPerRequest = 10_000;
/** Topics that one request may extend or delete. */
export const maxTopicsPerRequest = 10_000;

/** The first versions with the error THROTTLING_QUOTA_EXCEEDED (KIP-599). */
export const refusableSince = { createTopics: 6, createPartitions: 3, deleteTopics: 5 } as const;

export function notAllowed(operation: string): string {
  return `this user may not ${operation} the topic`;
}

/** An unknown broker is an error of the assignment that names it. */
export function placementErrorName(thrown: unknown): ErrorName {
  const isUnknownBroker = thrown instanceof MetadataError && thrown.code === 'UNKNOWN_BROKER';
  return isUnknownBroker ? 'INVALID_REPLICA_ASSIGNMENT' : metadataErrorName(thrown);
}

/** Returns one entry for each topic; a topic that is named several times has one response. */
export function distinctNames<T extends { readonly name: string }>(topics: readonly T[]): readonly T[] {
  return [...new Map(topics.map((topic) => [topic.name, topic])).values()];
}

export function repeatedNames(topics: readonly { readonly name: string }[]): ReadonlySet<string> {
  const seen = new Set<string>();
  const repeated = new Set<string>();
  for (const { name } of topics) (seen.has(name) ? repeated : seen).add(name);
  return repeated;
}

export function messageOf(services: TopicServices, thrown: unknown): string {
  const error = toError(thrown);
  if (!(error instanceof MetadataError)) services.logger.error({ err: error }, 'changing topics failed');
  return error.message;
}
