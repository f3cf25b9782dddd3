import { setTimeout as wait } from 'node:timers/promises';
import { Latencies } from '../../statistics.ts';
import { type DrivenClient, openClient } from '../driven-client.ts';
import { beginWindow, produce, readOnce } from './loads.ts';

/**
 * node drive.ts CLIENT MODE BOOTSTRAP TOPIC NUMBER DURATION_MS
 *
 * Does what `peers/librdkafka-bench.c` does in the modes of the same names, and prints the same line of JSON.
 *
 *   produce   NUMBER is the size of a record: as fast as the client can
 *   through   NUMBER is the size of a record: 1000 of them in a second, read by the same process
 *   consume   NUMBER is how many records to read from the beginning, after a warm-up, as in `reread`
 */
const [name = '', mode = '', bootstrap = '', topic = '', number = '', duration = ''] = process.argv.slice(2);
const durationMs = Number(duration);
const recordsPerSecond = 1000;
/** V8 discards optimized code when the first consumer closes and the second starts, so one pass is not enough. */
const warmUpPasses = 3;

const modes: Readonly<Record<string, (client: DrivenClient, number: number) => Promise<object>>> = {
  produce: (client, recordBytes) => produce(client, recordBytes, durationMs / 2, durationMs),
  through,
  consume,
};
const run = modes[mode];
if (run === undefined) throw new Error(`there is no mode ${mode}`);
const result = await run(await openClient(name, bootstrap.split(','), topic), Number(number));
process.stdout.write(`${JSON.stringify(result)}\n`, () => process.exit());

/** Each record has the time of its sending in its first bytes. */
async function through(client: DrivenClient, recordBytes: number): Promise<object> {
  const [acknowledged, read] = [new Latencies(), new Latencies()];
  const fail = Promise.withResolvers<never>();
  const first = Promise.withResolvers<void>();
  await client.read((value) => {
    first.resolve();
    read.add(performance.now() - value.readDoubleLE());
  }, fail.reject);
  const send = async (): Promise<void> => {
    const value = Buffer.alloc(recordBytes, 'x');
    const sentMs = performance.now();
    value.writeDoubleLE(sentMs);
    await client.send([value]);
    acknowledged.add(performance.now() - sentMs);
  };
  await send();
  await Promise.race([first.promise, fail.promise]);
  const beganMs = performance.now();
  let sent = 0;
  const timer = setInterval(() => {
    const due = ((performance.now() - beganMs) * recordsPerSecond) / 1000;
    for (; sent < due; sent++) send().catch(fail.reject);
  }, 1);
  await Promise.race([wait(durationMs / 2), fail.promise]);
  acknowledged.clear();
  read.clear();
  const end = beginWindow(() => sent);
  await Promise.race([wait(durationMs), fail.promise]);
  clearInterval(timer);
  const [{ p50Ms, p99Ms }, { p50Ms: readP50Ms, p99Ms: readP99Ms }] = [acknowledged.summary(), read.summary()];
  return { ...end(), p50Ms, p99Ms, readP50Ms, readP99Ms };
}

async function consume(client: DrivenClient, records: number): Promise<object> {
  for (let pass = 0; pass < warmUpPasses; pass++)
    await readOnce(client, Math.ceil(records / 2), durationMs / 2 / warmUpPasses);
  return await readOnce(client, records, durationMs);
}
