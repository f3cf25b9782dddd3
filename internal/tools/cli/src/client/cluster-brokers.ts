import { apis, type MetadataResponse } from '@streambus/kafka';
import { toError } from '@streambus/runtime';
import { formatSocketAddress } from '@streambus/settings';
import type { ClientConnection } from './connection.ts';
import { type CallBroker, createBrokerCalls } from './protocol-call.ts';

/** Every Kafka broker since 2.4 has it. */
const metadataVersion = 9;

/** The brokers and topics of any Kafka cluster. */
export interface ClusterBrokers {
  readonly topics: MetadataResponse['topics'];
  readonly brokerIds: readonly number[];
  /** Calls one broker only. */
  callTo(brokerId: number): CallBroker;
}

/** Requests all topics with their leaders, and prepares connections to each broker. */
export async function findBrokers(
  call: CallBroker,
  connection: ClientConnection,
  what: string,
): Promise<ClusterBrokers> {
  const request = { topics: null, allowAutoTopicCreation: false };
  return toClusterBrokers(await call(apis.metadata, request, metadataVersion), call, connection, what);
}

/** Prepares connections to the brokers of a metadata response. */
export function toClusterBrokers(
  { topics, brokers }: Pick<MetadataResponse, 'topics' | 'brokers'>,
  call: CallBroker,
  connection: ClientConnection,
  what: string,
): ClusterBrokers {
  const calls = new Map(
    brokers.map(({ nodeId, host, port }) => {
      const bootstrapBrokers = [formatSocketAddress({ host, port })];
      return [nodeId, createBrokerCalls({ ...connection, bootstrapBrokers }, `${what} of broker ${nodeId}`)];
    }),
  );
  return {
    topics,
    brokerIds: [...calls.keys()].sort((a, b) => a - b),
    callTo: (brokerId) => calls.get(brokerId) ?? call,
  };
}

/** Why one broker has not answered, without advice for the case that none does. */
export function failureOf(thrown: unknown): string {
  const error = toError(thrown);
  const contacts = error.cause instanceof AggregateError ? error.cause.errors : [error];
  return contacts.map((contact) => toError(contact).message).join('; ');
}
