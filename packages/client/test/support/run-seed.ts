import { deepEqual, equal } from 'node:assert/strict';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { type ClientError, type Cluster, createCluster } from '../../src/index.ts';
import { SimulatedBrokers } from './simulated-brokers.ts';

const troubleMs = 10_000;

/** Numbers that a program sends, each once and in ascending order, and what it was told of them. */
class SentNumbers {
  /** Of those that were reported as written. */
  readonly offsets = new Map<number, number>();
  readonly refused = new Set<number>();
  readonly answers: Promise<void>[] = [];
  readonly #cluster: Cluster;
  readonly #mayFail: boolean;
  #next = 0;

  constructor(cluster: Cluster, mayFail: boolean) {
    this.#cluster = cluster;
    this.#mayFail = mayFail;
  }

  send(topic: string, partition: number, bytes: number): void {
    const number = this.#next++;
    const sent = this.#cluster.send(topic, { partition, value: `${number} `.padEnd(bytes, '.') });
    const accept = ({ offset }: { readonly offset: number }): void => void this.offsets.set(number, offset);
    const refuse = (thrown: ClientError): void => {
      if (!this.#mayFail) throw thrown;
      if (thrown.outcome === 'rejected') this.refused.add(number);
    };
    this.answers.push(sent.then(accept, refuse));
  }

  /** @param there - the numbers of each partition */
  check(there: readonly (readonly number[])[]): void {
    const all = new Set(there.flat());
    const lost = [...this.offsets.keys()].filter((number) => !all.has(number));
    deepEqual(lost, [], 'reported as written, and not there');
    const written = [...this.refused].filter((number) => all.has(number));
    deepEqual(written, [], 'reported as not written, and there');
    for (const values of there) {
      const ordered = [...new Set(values)].toSorted((one, other) => one - other);
      deepEqual(values, ordered, 'repeated or out of order');
      for (const [offset, number] of values.entries()) {
        const told = this.offsets.get(number) ?? -1;
        if (told >= 0) equal(told, offset, `the offset of ${number}`);
      }
    }
  }
}

/** One program sends numbers and another one reads them while brokers die. @throws AssertionError if one is lost, repeated or out of order */
export async function runSeed(seed: number): Promise<void> {
  const random = createSeededRandom(seed);
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  // Distant brokers get several batches of a partition at once, if records are sent often enough.
  const [distanceMs, maxGapMs] = seed % 2 === 0 ? [100, 100] : [0, 500];
  const brokers = new SimulatedBrokers({ clock, random, network, distanceMs }, 1 + random.below(4));
  const { topic, partitions, addresses } = brokers;
  await clock.until(brokers.start());
  const open = (timeoutMs: number): Cluster =>
    createCluster(
      addresses,
      { timeoutMs, requestTimeoutMs: 5000, maxBatchBytes: 1024 },
      {
        clock,
        random,
        logger: silentLogger,
        dial: (address, timeoutMs) => network.connect(address, { timeoutMs }),
      },
    );
  const mayFail = random.below(3) === 0;
  const [sender, reader] = [open(mayFail ? 1500 : Number.POSITIVE_INFINITY), open(Number.POSITIVE_INFINITY)];
  const sent = new SentNumbers(sender, mayFail);
  const read = partitions.map((): number[] => []);
  const reading = (async () => {
    for await (const { partition, value } of reader.read(topic)) read[partition]?.push(Number.parseInt(`${value}`, 10));
  })();
  const trouble = brokers.trouble(troubleMs);
  while (clock.monotonicMs() < troubleMs) {
    for (let left = random.below(6); left > 0; left--)
      sent.send(topic, random.below(partitions.length), random.below(400));
    await clock.advance(random.below(maxGapMs));
  }
  await clock.until(Promise.all([trouble, ...sent.answers]));
  await clock.until(sender.close());
  // A request that was given up may still be on its way.
  await clock.advance(5000);
  const there = partitions.map((partition) => partition.values());
  sent.check(there);
  // What was written without a response reaches the other replicas too.
  for (const partition of partitions) partition.safeEnd = partition.end;
  for (let left = 300; read.flat().length < there.flat().length && left > 0; left--) await clock.advance(100);
  deepEqual(read, there, 'what was read');
  await clock.until(Promise.all([reader.close(), reading]));
}
