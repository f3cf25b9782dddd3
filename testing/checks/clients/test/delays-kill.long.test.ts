import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect, type OutgoingRecord } from '@streambus/client';
import { apis, batchIsControl, batchLastOffset, decodeRecords, nextBatch } from '@streambus/kafka';
import { type BrokerProcesses, makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { createTopic } from '../src/wire-calls.ts';
import { withWireConnection } from '../src/wire-connection.ts';

/** For a longer run: `DELAYED_RECORDS=1000000`. */
const count = Number(process.env['DELAYED_RECORDS'] ?? 20_000);
/** Brokers that are killed while records are sent, and again while they are delivered. 0 measures how late records are. */
const kills = Number(process.env['DELAYED_KILLS'] ?? 6);
const topic = 'jobs';
const partitions = 6;

/** What has arrived, by the number of the record. */
class Arrivals {
  readonly #times = new Uint8Array(count);
  readonly #offsets = Array.from({ length: partitions }, () => 0);
  readonly #lateMs: number[] = [];
  early = 0;
  total = 0;

  get repeated(): number {
    return this.#times.reduce((sum, times) => sum + Math.max(0, times - 1), 0);
  }

  /** How late the given part of all records was at most, in milliseconds. */
  latenessOf(part: number): number {
    return Float64Array.from(this.#lateMs).sort()[Math.ceil(part * this.#lateMs.length) - 1] ?? 0;
  }

  /** The most memory that a broker has used, in MiB (Linux). */
  memory = 0;

  /** Reads on in all partitions that have a leader. */
  async follow(brokers: BrokerProcesses): Promise<void> {
    for (const id of brokers.ids) {
      if (!brokers.of(id).isRunning) continue;
      this.memory = Math.max(this.memory, await memoryOf(brokers.of(id).pid));
      for (let partition = 0; partition < partitions; partition++)
        await this.#read(brokers.of(id).port, partition).catch(() => {});
    }
  }

  #read(port: number, partition: number): Promise<void> {
    return withWireConnection(port, async (connection) => {
      for (;;) {
        const wanted = [{ partition, fetchOffset: this.#offsets[partition] ?? 0, partitionMaxBytes: 4_000_000 }];
        const request = { maxWaitMs: 0, minBytes: 0, topics: [{ topic, partitions: wanted }], forgottenTopicsData: [] };
        const { responses } = await connection.call(apis.fetch, 11, request);
        const { errorCode = -1, records = null } = responses[0]?.partitions[0] ?? {};
        if (errorCode !== 0 || records === null || records.length === 0) return;
        for (let at = 0; at < records.length; at = nextBatch(records, at)) {
          this.#offsets[partition] = batchLastOffset(records, at) + 1;
          if (!batchIsControl(records, at)) this.#add(records, at);
        }
      }
    });
  }

  #add(bytes: Uint8Array, at: number): void {
    for (const { value, timestamp, headers } of decodeRecords(bytes, at)) {
      const due = headers.find(({ key }) => key === 'streambus.deliver-at')?.value;
      const lateMs = timestamp - Number(Buffer.from(due ?? []));
      const number = Number(Buffer.from(value ?? []));
      this.#times[number] = (this.#times[number] ?? 0) + 1;
      this.#lateMs.push(lateMs);
      this.total++;
      if (lateMs < 0) this.early++;
    }
  }
}

async function memoryOf(pid: number): Promise<number> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(() => '');
  return Math.round(Number(/^VmRSS:\s+(\d+)/m.exec(status)?.[1] ?? 0) / 1024);
}

async function countWaiting(brokers: BrokerProcesses): Promise<number> {
  const pages = brokers.ids.map(async (id) => (await fetch(`${brokers.of(id).adminUrl}/metrics`)).text());
  const found = (await Promise.all(pages)).join('\n').matchAll(/^streambus_delayed_records(?:\{.*\})? (.*)$/gm);
  return [...found].reduce((sum, [, waiting]) => sum + Number(waiting), 0);
}

it('delayed records arrive once and not early while three brokers are killed again and again', async () => {
  await using directory = await makeTemporaryDirectory();
  await using brokers = await startBrokerProcesses({ dataDir: directory.path });
  await createTopic(brokers.of(1).port, topic, partitions, {
    replicationFactor: 3,
    configs: {
      'streambus.delay.enable': 'true',
      'min.insync.replicas': '2',
      'message.timestamp.type': 'LogAppendTime',
    },
  });
  let killed = 0;
  let killing = Promise.resolve();
  /** @param progress - kills are spread evenly over it, from 0 to 1 */
  const killInTurn = (progress: number, before: number): void => {
    if (killed >= before + kills || progress < (killed - before + 0.5) / kills) return;
    const id = brokers.ids[killed++ % brokers.ids.length] ?? 1;
    killing = killing.then(async () => {
      await brokers.of(id).kill();
      await brokers.start(id);
    });
  };
  await using cluster = connect(brokers.bootstrap);
  const arrivals = new Arrivals();
  const startedMs = Date.now();
  const spanMs = Math.max(30_000, count / 5);
  // A record waits in the client while the cluster takes those before it, and must not be due before it has been sent.
  const firstMs = 10_000 + count / 50;
  function* records(): Generator<OutgoingRecord> {
    for (let number = 0; number < count; number++) {
      killInTurn(number / count, 0);
      const dueMs = Date.now() + firstMs + ((number * 7919) % spanMs);
      const headers = { 'streambus.deliver-at': String(dueMs) };
      yield { partition: number % partitions, value: String(number), headers };
    }
  }
  let sentMs = 0;
  const sending = cluster.sendAll(topic, records()).then(() => {
    sentMs = Date.now() - startedMs;
  });
  while (arrivals.total < count) {
    if (sentMs > 0) killInTurn(arrivals.total / count, kills);
    await Promise.race([sending, sleep(500)]);
    await sleep(500);
    await arrivals.follow(brokers);
  }
  await killing;
  // Repeated ones would come with the last deliveries.
  await expect.poll(() => countWaiting(brokers), { interval: 500 }).toBe(0);
  await arrivals.follow(brokers);
  const late = [0.5, 0.99].map((part) => arrivals.latenessOf(part)).join(' and ');
  console.log(
    `${count} records sent in ${sentMs} ms; half and 99 % of them were late by at most ${late} ms; a broker used ${arrivals.memory} MiB`,
  );
  expect({ total: arrivals.total, repeated: arrivals.repeated, early: arrivals.early }).toEqual({
    total: count,
    repeated: 0,
    early: 0,
  });
}, 3_600_000);
