import { once } from 'node:events';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { fileURLToPath } from 'node:url';
import { createFrameCutter, readCommonRequestHeader } from '@streambus/kafka';
import { freePort, ignoreKafkajsTimerWarning, startLineProcess } from '@streambus-testing/harness';
import kafkajs from 'kafkajs';
import { startBroker } from 'streambus';
import { beforeAll, expect, it } from 'vitest';

beforeAll(ignoreKafkajsTimerWarning);

const readmeFile = fileURLToPath(new URL('../../../../packages/kafka/README.md', import.meta.url));
const programFile = fileURLToPath(new URL('./proxy-example.ts', import.meta.url));

/** Runs the proxy of the README as it stands there. */
async function startProxy(port: number, brokerPort: number): Promise<AsyncDisposable> {
  const [, section = ''] = (await readFile(readmeFile, 'utf8')).split('\n## A proxy\n');
  // Beside this test, so that it finds @streambus/kafka.
  await writeFile(programFile, /```ts\n([\s\S]*?)```/.exec(section)?.[1] ?? expect.unreachable());
  const parameters = ['--conditions=@streambus/source', programFile, `${port}`, '127.0.0.1', `${brokerPort}`];
  const child = startLineProcess(process.execPath, parameters);
  await child.until('it listens', ([first = '']) => first.includes(`forwarding port ${port}`));
  return {
    async [Symbol.asyncDispose]() {
      await child.kill('SIGTERM');
      await rm(programFile);
    },
  };
}

it('the proxy of the README serves an unmodified client', async () => {
  const [port, brokerPort] = [await freePort(), await freePort()];
  const config = { kafkaAdvertise: { host: '127.0.0.1', port } };
  await using _broker = await startBroker({ port: brokerPort, config });
  await using _proxy = await startProxy(port, brokerPort);

  const kafka = new kafkajs.Kafka({
    clientId: 'shop',
    brokers: [`127.0.0.1:${port}`],
    logLevel: kafkajs.logLevel.NOTHING,
  });
  const producer = kafka.producer();
  await producer.connect();
  // There is no response to the first: later ones must find their requests all the same.
  for (const acks of [0, -1]) await producer.send({ topic: 'orders', acks, messages: [{ value: `acks ${acks}` }] });
  await producer.disconnect();

  const consumer = kafka.consumer({ groupId: 'kitchen' });
  const received: string[] = [];
  const { promise: isComplete, resolve } = Promise.withResolvers<void>();
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({
    async eachMessage({ message }) {
      received.push(`${message.value}`);
      if (received.length === 2) resolve();
    },
  });
  await isComplete;
  expect(received).toEqual(['acks 0', 'acks -1']);

  const admin = kafka.admin();
  await admin.connect();
  const { groups } = await admin.describeGroups(['kitchen']);
  expect(groups[0]?.members.map(({ clientId }) => clientId)).toEqual(['proxy/shop']);
  await Promise.all([admin.disconnect(), consumer.disconnect()]);
});

it('the proxy of the README passes on APIs and versions that this package does not know', async () => {
  const [port, serverPort] = [await freePort(), await freePort()];
  const received: Buffer[] = [];
  const server = createServer((socket) => {
    const cutter = createFrameCutter();
    socket.on('data', (chunk: Buffer) => {
      for (const frame of cutter.push(chunk)) {
        received.push(Buffer.from(frame));
        socket.write(Buffer.concat([Buffer.from('00000008', 'hex'), frame.subarray(4, 8), Buffer.from('done')]));
      }
    });
  }).listen(serverPort, '127.0.0.1');
  await once(server, 'listening');
  await using _proxy = await startProxy(port, serverPort);
  const client = connect(port, '127.0.0.1');
  // API 999 in version 99, correlation id 7, client id "me", and an unknown body.
  client.write(Buffer.from('00000010 03e70063 00000007 0002 6d65 00abcdef'.replaceAll(' ', ''), 'hex'));
  let response = Buffer.alloc(0);
  // The header and the body may arrive in two pieces.
  while (response.length < 12) response = Buffer.concat([response, ...((await once(client, 'data')) as Buffer[])]);
  expect(response.toString('hex')).toBe(`${'00000008'}${'00000007'}${Buffer.from('done').toString('hex')}`);
  expect(readCommonRequestHeader(received[0] ?? expect.unreachable())).toMatchObject({
    apiKey: 999,
    apiVersion: 99,
    clientId: 'proxy/me',
  });
  expect(received[0]?.subarray(-4).toString('hex')).toBe('00abcdef');
  client.destroy();
  server.close();
});
