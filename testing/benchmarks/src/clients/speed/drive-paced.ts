import { setTimeout as wait } from 'node:timers/promises';
import { median } from '../../statistics.ts';
import { type DrivenClient, openClient } from '../driven-client.ts';
import type { PacedLoad } from './distant.ts';

/**
 * node drive-paced.ts CLIENT DURATION_MS LOADS
 *
 * Runs all loads (JSON) at once, each with its own client, and prints the median time of a `send` for each.
 */
const [name = '', duration = '', given = ''] = process.argv.slice(2);
const loads: readonly PacedLoad[] = JSON.parse(given);
const value = Buffer.alloc(100, 'x');

const clients = await Promise.all(loads.map(open));
const times = await Promise.all(loads.map((load, index) => sendPaced(clients[index] as DrivenClient, load, index)));
process.stdout.write(`${JSON.stringify(times)}\n`, () => process.exit());

/** Connects, and writes to each partition once. */
async function open({ bootstrap, topic, partitions }: PacedLoad): Promise<DrivenClient> {
  const client = await openClient(name, [bootstrap], topic);
  await Promise.all(Array.from({ length: partitions }, (_, partition) => client.send([value], partition)));
  return client;
}

/** Sends single records at a fixed rate, without waiting for earlier ones. The partitions take turns. */
async function sendPaced(client: DrivenClient, { partitions, perSecond }: PacedLoad, index: number): Promise<number> {
  // The loads must not send at the same instants, or they would wait for each other in the broker.
  const beganMs = performance.now() + (index * 10) / loads.length;
  const times: Promise<number>[] = [];
  for (let sent = 0; sent < (Number(duration) * perSecond) / 1000; sent++) {
    await wait(Math.max(0, beganMs + (sent * 1000) / perSecond - performance.now()));
    const sentMs = performance.now();
    times.push(client.send([value], sent % partitions).then(() => performance.now() - sentMs));
  }
  return median(await Promise.all(times));
}
