import type { IncomingMessage } from 'node:http';
import { setTimeout as wait } from 'node:timers/promises';
import { type Cluster, connect } from '@streambus/client';
import { makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { startFakeS3 } from 'streambus/internal';
import { printTable } from '../table.ts';

const partitions = 1000;
const recordBytes = 100;
const minuteMs = 60_000;
const monthMinutes = 30 * 24 * 60;
/** Each partition gets an object of its own once a day. */
const dailyWrites = partitions;
/** Dollars for S3 Standard in us-east-1: lists are billed as writes, and removals are free. */
const prices = { write: 0.005 / 1000, read: 0.0004 / 1000 };

/** Three brokers with 1,000 partitions, and the requests that they send to a bucket. */
export async function printCost(minutes: number): Promise<void> {
  await using directory = await makeTemporaryDirectory();
  const bucket = await startFakeS3();
  const environment = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'secret' };
  const settings = [`backup.location=s3://bucket/main?endpoint=${bucket.endpoint}`];
  await using brokers = await startBrokerProcesses({ dataDir: directory.path, settings, environment });
  const cluster = connect(brokers.bootstrap);
  await cluster.admin.createTopic('meters', { partitions, replicas: 3 });
  // The first objects contain all partitions.
  await sendEverySecond(cluster, minuteMs);
  await wait(minuteMs);
  const rows: (readonly (string | number)[])[] = [];
  const measure = async (
    name: string,
    daily: number,
    load: (durationMs: number) => Promise<unknown>,
  ): Promise<void> => {
    const before = bucket.requests.length;
    await load(minutes * minuteMs);
    rows.push([name, ...costOf(bucket.requests.slice(before), minutes, daily)]);
  };
  await measure('idle', 0, (durationMs) => wait(durationMs));
  await measure('a record a second each', dailyWrites, (durationMs) => sendEverySecond(cluster, durationMs));
  await cluster.close();
  await bucket.close();
  const headings = ['1,000 partitions', 'writes a month', 'reads a month', 'GB a month', '$ for requests'];
  printTable(`Requests of ${minutes} minutes, as a month of them`, headings, rows);
}

/** @param daily - writes that happen once a day */
function costOf(requests: readonly IncomingMessage[], minutes: number, daily: number): readonly number[] {
  const isWrite = ({ method, url }: IncomingMessage): boolean =>
    method === 'PUT' || method === 'POST' || url?.includes('list-type=') === true;
  const billed = requests.filter(({ method }) => method !== 'DELETE');
  const months = monthMinutes / minutes;
  const writes = billed.filter(isWrite).length * months + daily * 30;
  const reads = billed.filter((request) => !isWrite(request)).length * months;
  const bytes = billed.reduce((sum, { headers }) => sum + Number(headers['content-length'] ?? 0), 0);
  return [writes, reads, (bytes * months) / 1e9, writes * prices.write + reads * prices.read];
}

async function sendEverySecond(cluster: Cluster, durationMs: number): Promise<void> {
  const value = Buffer.alloc(recordBytes, 'x');
  const endMs = performance.now() + durationMs;
  while (performance.now() < endMs) {
    const second = wait(1000);
    const sent = Array.from({ length: partitions }, (_, partition) => cluster.send('meters', { partition, value }));
    await Promise.all([...sent, second]);
  }
}
