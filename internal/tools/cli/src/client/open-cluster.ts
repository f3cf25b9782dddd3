import type { Cluster } from '@streambus/client';
import type { ClusterLink, ConnectOptions, TlsOptions, TopicView } from '@streambus/client/tools';
import { errorCodes } from '@streambus/kafka';
import { delay } from '@streambus/runtime';
import { CliError } from '../base/errors.ts';
import type { ClientConnection } from './client-connection.ts';
import { saslOf } from './open-broker.ts';

/** Longer than an election takes after a broker has crashed. */
const electionMs = 10_000;
const retryAfterMs = 300;
/** Short, so that a missing topic is reported quickly, but long enough for all brokers to learn of a new topic. */
const newTopicMs = 500;

/** Opens a cluster to send and read records. @param connection - from `requireBroker` */
export async function openCluster(
  connection: ClientConnection,
  options: Pick<ConnectOptions, 'compression' | 'timeoutMs'> = {},
): Promise<ClusterLink> {
  // Other commands do not load the client.
  const { ClusterLink: Link, nodePorts, parseBrokers, readOptions } = await import('@streambus/client/tools');
  const settings = readOptions({ ...connectOptionsOf(connection), ...options });
  return new Link(parseBrokers(connection.bootstrapBrokers), settings, nodePorts(tlsOf(connection)));
}

/** Opens the client that applications use. @param connection - from `requireBroker` */
export async function openClient(
  connection: ClientConnection,
  options: Pick<ConnectOptions, 'timeoutMs'>,
): Promise<Cluster> {
  const { createCluster } = await import('@streambus/client');
  const { nodePorts } = await import('@streambus/client/tools');
  return createCluster(
    connection.bootstrapBrokers,
    { ...connectOptionsOf(connection), ...options },
    nodePorts(tlsOf(connection)),
  );
}

function connectOptionsOf({
  clientId,
  connectTimeout,
  requestTimeout,
  security = {},
}: ClientConnection): ConnectOptions {
  return { clientId, connectTimeoutMs: connectTimeout, requestTimeoutMs: requestTimeout, sasl: saslOf(security) };
}

function tlsOf({ security }: ClientConnection): TlsOptions | undefined {
  return security?.tls as TlsOptions | undefined;
}

export interface FindTopicOptions {
  /** Whether the cluster may create it. */
  readonly mayCreate?: boolean;
  /** The value of `--partition`. */
  readonly partition?: number | undefined;
}

/** Finds a topic, and waits until its partitions have leaders. @throws CliError if it has no such partition; ClientError */
export async function findTopic(
  link: ClusterLink,
  topic: string,
  { mayCreate = false, partition }: FindTopicOptions = {},
): Promise<TopicView> {
  const { clock } = link.ports;
  const endMs = clock.monotonicMs() + electionMs;
  for (;;) {
    const view = await link.topic(topic, { mayCreate, newTopicMs, timeoutMs: electionMs });
    const count = view.partitions.length;
    if (partition !== undefined && partition >= count) {
      const message = `--partition is ${partition}, and ${topic} has ${count}; allowed: 0 to ${count - 1}`;
      throw new CliError('CLI_FAILED', message);
    }
    if (view.partitions.every(({ index, leader }) => leader !== undefined || (partition ?? index) !== index))
      return view;
    if (clock.monotonicMs() > endMs) {
      const { protocolError } = await import('@streambus/client/tools');
      throw protocolError(`cannot use ${topic}`, errorCodes.LEADER_NOT_AVAILABLE);
    }
    await delay(clock, retryAfterMs);
    await link.refresh();
  }
}
