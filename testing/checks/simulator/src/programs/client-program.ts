import {
  type ClientError,
  type ClientPorts,
  CloseError,
  type Cluster,
  type ConnectOptions,
  createCluster,
} from '@streambus/client';
import { delay, formatAddress, type LogFields, type Logger, toError } from '@streambus/runtime';
import type { KafkaClient } from '../kafka/kafka-client.ts';
import type { KafkaObserver } from '../kafka/kafka-observer.ts';

/** Dependencies of a program that uses `@streambus/client`. */
export interface ProgramParts {
  /** Tells which topics there are; the records go through a client of their own. */
  readonly client: KafkaClient;
  readonly name: string;
  readonly observer: KafkaObserver;
  /** Whether records of a partition may be lost. */
  readonly isAbandoned: (partition: string) => boolean;
  readonly isStopped: () => boolean;
  readonly note: (text: () => string) => void;
}

const lookEveryMs = 100;

/** The addresses of all brokers. */
export function brokersOf({ parts: { brokers } }: KafkaClient): readonly string[] {
  return [...brokers.values()].map(formatAddress);
}

/** The simulated machine of a program. */
export function portsOf({ client, note }: Pick<ProgramParts, 'client' | 'note'>): ClientPorts {
  const { process, network } = client.parts;
  return {
    clock: process.clock,
    random: process.random.fork(),
    logger: loggerTo(note),
    dial: (address, timeoutMs) => network.connect(address, { timeoutMs }),
  };
}

/** Connects as the program on this simulated machine. */
export function connectProgram(
  parts: Pick<ProgramParts, 'client' | 'name' | 'note'>,
  options: ConnectOptions = {},
): Cluster {
  const { client, name } = parts;
  const { requestTimeoutMs } = client.parts.traits;
  const times = { requestTimeoutMs, connectTimeoutMs: requestTimeoutMs, timeoutMs: 3 * requestTimeoutMs };
  return createCluster(brokersOf(client), { clientId: name, ...times, ...options }, portsOf(parts));
}

/** Closes a client. During an outage, it may have to abandon commits and transactions. */
export async function closeProgram(cluster: Cluster | undefined, { note }: Pick<ProgramParts, 'note'>): Promise<void> {
  await cluster?.close().catch((thrown: unknown) => {
    if (!(thrown instanceof CloseError)) throw thrown;
    note(() => thrown.message);
  });
}

function loggerTo(note: ProgramParts['note']): Logger {
  const write = ({ err }: LogFields, message: string): void =>
    note(() => (err === undefined ? message : `${message}: ${toError(err).message}`));
  const logger: Logger = { debug: write, info: write, warn: write, error: write, child: () => logger };
  return logger;
}

/** A topic that the cluster has told of; undefined if there is none yet. */
export async function drawTopic(
  client: KafkaClient,
  isWanted: (topic: string) => boolean = () => true,
): Promise<string | undefined> {
  await client.refresh();
  const topics = [...new Set(client.partitions.map(({ topic }) => topic))].filter(isWanted);
  return topics[client.parts.process.random.below(Math.max(1, topics.length))];
}

/** Is aborted after some time, or when the program is stopped. */
export function leaveWithin(maxMs: number, { client, isStopped }: ProgramParts): AbortController {
  const { random, clock } = client.parts.process;
  const leaving = new AbortController();
  const wait = async (): Promise<void> => {
    const endMs = clock.monotonicMs() + random.below(maxMs);
    while (!isStopped() && clock.monotonicMs() < endMs) await delay(clock, lookEveryMs);
    leaving.abort();
  };
  void wait();
  return leaving;
}

/** The cluster may be away, or not know the topic yet. @throws all other errors */
export function allowOutage(thrown: unknown, note: ProgramParts['note']): void {
  const { code, retriable, message } = thrown as ClientError;
  note(() => `${code ?? 'error'}: ${message}`);
  if (thrown instanceof CloseError) return;
  if (retriable !== true && code !== 'CLIENT_TOPIC_MISSING') throw thrown;
}
