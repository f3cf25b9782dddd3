import type { BrokerProcesses } from '@streambus-testing/harness';
import { createClusterTopic, whenInSync } from '../broker/cluster-calls.ts';
import { Latencies, type LatencySummary } from '../statistics.ts';
import { startKafkajsApplication } from './kafkajs-application.ts';
import { monotonicMs, type StreamedRecord, startStream } from './stream.ts';

/** What a producer saw, of the records that it was given between the first stop of a round and when the last broker had caught up. */
export interface ProducerReport {
  readonly client: string;
  readonly latencies: LatencySummary;
  readonly errors: readonly string[];
}

/** What applications saw while every broker was restarted in turn. */
export interface RollingRestart {
  readonly producers: readonly ProducerReport[];
  /** What kafkajs's consumer told its application. */
  readonly crashes: readonly string[];
  /** Records that were acknowledged, and that kafkajs's consumer has not had. */
  readonly unread: number;
  /** How long each broker took to stop. */
  readonly stopMs: readonly number[];
}

const partitions = 12;

/** Restarts every broker in order, each when the one before it has caught up, under applications with the default settings of their clients: new ones in each round. */
export async function restartAll(cluster: BrokerProcesses, program: string, rounds: number): Promise<RollingRestart> {
  const seen = { kafkajs: new ProducerRecord(), librdkafka: new ProducerRecord() };
  const crashes: string[] = [];
  const stopMs: number[] = [];
  let unread = 0;
  for (let round = 0; round < rounds; round++) {
    const topic = `restarted-${round}`;
    const [first = 1] = cluster.ids;
    await createClusterTopic(cluster.of(first).port, { name: topic, partitions });
    await whenInSync(cluster.of(first).port, topic);
    await using stream = startStream({ program, bootstrap: cluster.bootstrap, topic, partitions, intervalMs: 5 });
    const application = await startKafkajsApplication(cluster.bootstrap, topic);
    await stream.first('a record of each partition', ({ partition }) => partition === partitions - 1);
    const beginMs = monotonicMs();
    for (const id of cluster.ids) {
      const startedMs = monotonicMs();
      await cluster.of(id).stop();
      stopMs.push(monotonicMs() - startedMs);
      await cluster.start(id);
      await whenInSync(cluster.of(id).port, topic);
    }
    const endMs = monotonicMs();
    const report = await application.end();
    await stream.end();
    seen.kafkajs.add(report.records, beginMs, endMs);
    seen.librdkafka.add(stream.records, beginMs, endMs);
    crashes.push(...report.crashes);
    unread += report.unread;
  }
  const producers = Object.entries(seen).map(([client, record]) => record.report(client));
  return { producers, crashes, unread, stopMs };
}

/** What one kind of producer saw in all rounds. */
class ProducerRecord {
  readonly #latencies = new Latencies();
  readonly #errors: string[] = [];

  add(records: readonly StreamedRecord[], beginMs: number, endMs: number): void {
    for (const { sentMs, respondedMs, error } of records) {
      if (error !== undefined) this.#errors.push(error);
      else if (sentMs >= beginMs && sentMs < endMs) this.#latencies.add(respondedMs - sentMs);
    }
  }

  report(client: string): ProducerReport {
    return { client, latencies: this.#latencies.summary(), errors: this.#errors };
  }
}
