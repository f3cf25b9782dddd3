import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import kafkajs from 'kafkajs';
import { expect, it } from 'vitest';
import { runScript } from '../src/index.ts';

const manual = new URL('../../../../docs/guides/transactions.md', import.meta.url);

/** The kafkajs program of the manual, for this broker. */
async function billingProgram(bootstrap: string): Promise<string> {
  const code = /```js\n(import \{ Kafka \}[\s\S]*?)```/.exec(await readFile(manual, 'utf8'))?.[1] ?? '';
  expect(code).toContain('localhost:9092');
  return code.replace('localhost:9092', bootstrap);
}

it('the kafkajs program of the manual bills each order once, although it is killed again and again', async () => {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startBrokerProcess({
    command: 'dev',
    dataDir: `${directory.path}/data`,
    settings: ['group.min.session.timeout.ms=1000'],
  });
  const kafka = new kafkajs.Kafka({ brokers: [broker.bootstrap], logLevel: kafkajs.logLevel.NOTHING });
  const producer = kafka.producer();
  await producer.connect();
  const orders = Array.from({ length: 200 }, (_, index) => `order ${index}`);
  await producer.send({ topic: 'orders', messages: orders.map((value) => ({ value })) });
  await producer.disconnect();

  const bills: string[] = [];
  const reader = kafka.consumer({ groupId: 'auditor' });
  await reader.connect();
  await reader.subscribe({ topic: 'bills', fromBeginning: true });
  await reader.run({ eachMessage: async ({ message }) => void bills.push(`${message.value}`) });

  const here = fileURLToPath(new URL('.', import.meta.url));
  const place = await mkdtemp(`${here}example-`);
  try {
    await writeFile(`${place}/billing.mjs`, await billingProgram(broker.bootstrap));
    for (const count of [20, 60, orders.length]) {
      await using program = runScript(new URL(`file://${place}/billing.mjs`), []);
      await expect.poll(() => bills.length, { timeout: 120_000 }).toBeGreaterThanOrEqual(count);
      await program.kill('SIGKILL');
    }
  } finally {
    await rm(place, { recursive: true, force: true });
    await reader.disconnect();
  }
  expect(bills).toEqual(orders.map((value) => `bill: ${value}`));
});
