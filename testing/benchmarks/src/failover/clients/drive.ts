import { createInterface } from 'node:readline';
import { openClient } from '../../clients/driven-client.ts';

/**
 * node drive.ts CLIENT BOOTSTRAP TOPIC PARTITIONS
 *
 * Sends a batch of ten records every 100 ms, whatever became of earlier ones, and reads them. Prints `ready`, `given NUMBER`, `acknowledged NUMBER`, `failed
 * NUMBER REASON`, `read NUMBER` and `error REASON`; on a line of its stdin, it stops to send and prints `sent` when each record has its response.
 */
const [name = '', bootstrap = '', topic = '', partitions = ''] = process.argv.slice(2);
const intervalMs = 100;
const perBatch = 10;

const print = (line: string): void => void process.stdout.write(`${line.replaceAll('\n', ' ')}\n`);
const reasonOf = (thrown: unknown): string => (thrown instanceof Error ? thrown.message : String(thrown));

const client = await openClient(name, bootstrap.split(','), topic);
await client.read(
  (value) => print(`read ${value}`),
  (thrown) => print(`error ${reasonOf(thrown)}`),
);
print('ready');
let next = 0;
const sends = new Set<Promise<void>>();
const timer = setInterval(() => {
  const sending = send().finally(() => sends.delete(sending));
  sends.add(sending);
}, intervalMs);
for await (const _line of createInterface(process.stdin)) {
  clearInterval(timer);
  await Promise.all(sends);
  print('sent');
}

async function send(): Promise<void> {
  const values = Array.from({ length: perBatch }, () => String(next++));
  for (const value of values) print(`given ${value}`);
  try {
    await client.send(
      values.map((value) => Buffer.from(value)),
      (next / perBatch) % Number(partitions),
    );
    for (const value of values) print(`acknowledged ${value}`);
  } catch (thrown) {
    for (const value of values) print(`failed ${value} ${reasonOf(thrown)}`);
  }
}
