import { apis, type DescribeProducersResponse } from '@streambus/kafka';
import { reportIfProgrammingError } from '@streambus/runtime';
import { describeError } from './client-error.ts';
import { type ClusterBrokers, failureOf } from './cluster-brokers.ts';
import { errorNameOf } from './error-name.ts';

/** A partition that belongs to a transaction. */
export interface TransactionPartition {
  readonly topic: string;
  readonly partition: number;
  /** Its first record of the transaction; readers of committed records wait there. */
  readonly firstOffset: number;
}

/** A transaction that is open in a partition, as its leader knows it. */
export interface OpenProducer extends TransactionPartition {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** -1 if no transaction of the producer has ended in the partition. */
  readonly coordinatorEpoch: number;
  /** When the producer has last written to the partition. */
  readonly lastTimestampMs: number;
  readonly leader: number;
}

/** The combined responses of the leaders. */
export interface OpenProducers {
  readonly found: readonly OpenProducer[];
  /** Partitions whose leader did not answer. */
  readonly missing: readonly MissingPartition[];
}

/** A partition whose leader did not answer. */
export interface MissingPartition extends LedPartition {
  readonly reason: string;
}

/** The number of partitions per request is limited, because responses list all active producers. */
const partitionsPerRequest = 500;

interface LedPartition {
  readonly topic: string;
  readonly partition: number;
}

/**
 * Asks the leaders of partitions for open transactions.
 *
 * @param isWanted - default: all partitions
 */
export async function findOpenProducers(
  cluster: ClusterBrokers,
  isWanted: (topic: string, partition: number) => boolean = () => true,
): Promise<OpenProducers> {
  const led = new Map<number, LedPartition[]>();
  for (const { name, partitions } of cluster.topics) {
    for (const { partitionIndex: partition, leaderId } of partitions) {
      if (name === null || !isWanted(name, partition)) continue;
      const of = led.get(leaderId);
      if (of === undefined) led.set(leaderId, [{ topic: name, partition }]);
      else of.push({ topic: name, partition });
    }
  }
  const answers = await Promise.all(Array.from(led, ([leader, of]) => askLeader(cluster, leader, of)));
  return { found: answers.flatMap(({ found }) => found), missing: answers.flatMap(({ missing }) => missing) };
}

async function askLeader(
  cluster: ClusterBrokers,
  leader: number,
  partitions: readonly LedPartition[],
): Promise<OpenProducers> {
  const missingFor = (reason: string): OpenProducers => ({
    found: [],
    missing: partitions.map((partition) => ({ ...partition, reason })),
  });
  if (leader < 0) return missingFor('it has no leader');
  const found: OpenProducer[] = [];
  const missing: MissingPartition[] = [];
  for (let at = 0; at < partitions.length; at += partitionsPerRequest) {
    const byTopic = Map.groupBy(partitions.slice(at, at + partitionsPerRequest), ({ topic }) => topic);
    const topics = Array.from(byTopic, ([name, of]) => ({
      name,
      partitionIndexes: of.map(({ partition }) => partition),
    }));
    let answer: DescribeProducersResponse;
    try {
      answer = await describeProducers(cluster, leader, topics);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      return missingFor(failureOf(thrown));
    }
    for (const { name: topic, partitions: answered } of answer.topics) {
      for (const { partitionIndex: partition, errorCode, activeProducers } of answered) {
        if (errorCode !== 0)
          missing.push({
            topic,
            partition,
            reason: describeError(errorNameOf(errorCode)),
          });
        for (const producer of activeProducers) {
          const { producerId, producerEpoch, coordinatorEpoch, lastTimestamp, currentTxnStartOffset } = producer;
          if (currentTxnStartOffset < 0) continue;
          const known = { producerId, producerEpoch, coordinatorEpoch, lastTimestampMs: lastTimestamp };
          found.push({ topic, partition, leader, firstOffset: currentTxnStartOffset, ...known });
        }
      }
    }
  }
  return { found, missing };
}

function describeProducers(
  cluster: ClusterBrokers,
  leader: number,
  topics: readonly { readonly name: string; readonly partitionIndexes: readonly number[] }[],
): Promise<DescribeProducersResponse> {
  return cluster.callTo(leader)(apis.describeProducers, { topics }, 0);
}
