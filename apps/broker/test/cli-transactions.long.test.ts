import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { apis, encodeRecordBatch } from '@streambus/kafka';
import { connectClient, type ProtocolClient } from '@streambus-testing/broker';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type Cli, type Ended, makeDirectory, runCli, startCli } from './cli-process.ts';
import { waitOptions } from './wait-options.ts';

const id = 'billing-1';
let directory: ReturnType<typeof makeDirectory>;
let broker: Cli;
let client: ProtocolClient;
let environment = {};

beforeEach(async () => {
  directory = makeDirectory();
  await start();
  await run('topics create orders');
});

afterEach(async () => {
  await stop();
  directory[Symbol.dispose]();
});

async function start(...settings: readonly string[]): Promise<void> {
  const data = ['--data-dir', join(directory.path, 'data'), ...settings];
  broker = startCli(['start', ...data, '--kafka-listen', '127.0.0.1:0', '--admin-listen', 'none']);
  const [, bootstrap = ''] = await broker.line(/ready kafka=(\S+)/);
  environment = { STREAMBUS_BOOTSTRAP: bootstrap };
  client = await connectClient(bootstrap);
}

async function stop(): Promise<void> {
  await client[Symbol.asyncDispose]();
  await broker[Symbol.asyncDispose]();
}

function run(args: string, input = ''): Promise<Ended> {
  return runCli(args.split(' '), { environment, input });
}

async function list(): Promise<unknown> {
  return JSON.parse((await run('transactions list --json')).stdout);
}

/** A producer of transactions that does exactly what it is told to. */
async function startProducer(): Promise<{
  readonly producerId: number;
  write(value: string): Promise<void>;
  end(committed: boolean): Promise<void>;
}> {
  await vi.waitFor(async () => {
    const { errorCode } = await client.call(apis.findCoordinator, 2, { key: id, keyType: 1 });
    expect(errorCode).toBe(0);
  }, waitOptions);
  const request = { transactionalId: id, transactionTimeoutMs: 600_000 };
  let { producerId, producerEpoch } = await client.call(apis.initProducerId, 4, request);
  let baseSequence = 0;
  return {
    producerId,
    async write(value) {
      const options = { producerId, producerEpoch, baseSequence, isTransactional: true, timestamp: Date.now() };
      const partitionData = [{ index: 0, records: encodeRecordBatch([{ value }], options) }];
      const topicData = [{ name: 'orders', partitionData }];
      const response = await client.call(apis.produce, 12, {
        transactionalId: id,
        acks: -1,
        timeoutMs: 5000,
        topicData,
      });
      expect(response.responses[0]?.partitionResponses[0]?.errorCode).toBe(0);
      baseSequence++;
    },
    async end(committed) {
      const response = await client.call(apis.endTxn, 5, { transactionalId: id, producerId, producerEpoch, committed });
      expect(response.errorCode).toBe(0);
      ({ producerId, producerEpoch } = response);
      baseSequence = 0;
    },
  };
}

it('shows an open transaction, and aborts it by fencing its producer', async () => {
  const producer = await startProducer();
  for (const [value, isCommitted] of [
    ['a', true],
    ['b', false],
    ['c', true],
    ['d', false],
  ] as const) {
    await producer.write(value);
    await producer.end(isCommitted);
  }
  await producer.write('e');
  await run('produce orders', 'plain\n');
  const read = async (options = ''): Promise<string> =>
    (await run(`consume orders --from-beginning --exit-on-end${options}`)).stdout;
  expect(await read()).toBe('a\nc\n');
  expect(await read(' --isolation-level read_uncommitted')).toBe('a\nb\nc\nd\ne\nplain\n');
  expect(await read(' --group readers')).toBe('a\nc\n');

  const partitions = [{ topic: 'orders', partition: 0, firstOffset: 8 }];
  const { producerId } = producer;
  expect(await list()).toMatchObject([
    { transactionalId: id, state: 'Ongoing', producerId, timeoutMs: 600_000, partitions },
  ]);
  const { stdout } = await run(`transactions describe ${id}`);
  expect(stdout).toMatch(/^state +Ongoing$/m);
  expect(stdout).toMatch(/^orders-0 +8 +2$/m);

  expect(await run(`transactions abort ${id}`)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('stdin is not a terminal to confirm that; add --yes to confirm'),
  });
  expect(await run(`transactions abort ${id} --yes`)).toMatchObject({ code: 0, stdout: 'aborted in 1 partition\n' });
  expect(await list()).toEqual([]);
  await vi.waitFor(async () => expect(await read()).toBe('a\nc\nplain\n'), waitOptions);
  expect((await run(`transactions abort ${id}`)).stdout).toBe(`${id} has no open transaction\n`);
});

it('aborts a transaction that lasts longer than the brokers allow by now', async () => {
  await (await startProducer()).write('a');
  await stop();
  await start('--set', 'transaction.max.timeout.ms=60000');
  await vi.waitFor(async () => expect(await list()).toMatchObject([{ state: 'Ongoing' }]), waitOptions);
  expect(await run(`transactions abort ${id} --yes`)).toMatchObject({ code: 0, stdout: 'aborted in 1 partition\n' });
});

it('finds a transaction whose coordinator has lost its records, and aborts it', async () => {
  const { producerId, write } = await startProducer();
  await write('a');
  await stop();
  const topic = join(directory.path, 'data', 'topics', '__transaction_state');
  for (const name of readdirSync(topic)) {
    for (const partition of readdirSync(join(topic, name))) rmSync(join(topic, name, partition), { recursive: true });
  }
  await start();
  await run('produce orders', 'plain\n');
  const { code, stderr } = await run('transactions list');
  expect([code, stderr]).toEqual([
    1,
    expect.stringMatching(/^streambus: the list may be incomplete: __transaction_state-\d+: it has no leader\n$/),
  ]);
  await run('cluster elect-leader --unclean --yes');

  expect(await list()).toMatchObject([{ transactionalId: null, state: 'Hanging', producerId }]);
  const command = `transactions abort --producer ${producerId}`;
  expect((await run('transactions list')).stdout).toContain(`to abort it: streambus ${command}\n`);
  expect((await run(`${command} --yes`)).stdout).toBe('aborted in 1 partition\n');
  expect(await list()).toEqual([]);
  expect((await run('consume orders --from-beginning --exit-on-end')).stdout).toBe('plain\n');
});

it('counts records and no markers: where the last ones begin, and what a group has read', async () => {
  const producer = await startProducer();
  for (const [value, isCommitted] of [
    ['1', true],
    ['2', true],
    ['3', true],
    ['lost', false],
  ] as const) {
    await producer.write(value);
    await producer.end(isCommitted);
  }
  expect((await run('consume orders --last 2 --exit-on-end')).stdout).toBe('2\n3\n');
  expect((await run('consume orders --group g --from-beginning --exit-on-end')).stdout).toBe('1\n2\n3\n');
  const [group] = JSON.parse((await run('groups describe g --json')).stdout);
  expect(group.partitions).toMatchObject([{ committedOffset: 8, lag: 0 }]);
  await run('groups reset g --last 1 --yes');
  expect((await run('consume orders --group g --exit-on-end')).stdout).toBe('3\n');
});

it('says what is wrong with a transaction that is not there', async () => {
  const errors = await Promise.all(
    ['abort', `describe ${id} --producer 7`, `describe ${id}`, 'abort --producer 7'].map(async (args) => {
      const { code, stderr } = await run(`transactions ${args}`);
      return [code, stderr.trim()];
    }),
  );
  const advice = '"streambus transactions list" shows the open ones';
  expect(errors).toEqual([
    [2, 'streambus: the transaction is missing; allowed: a transactional id, or --producer N'],
    [2, 'streambus: a transactional id and --producer cannot be combined'],
    [1, `streambus: no producer has the transactional id "${id}"; ${advice}`],
    [1, `streambus: producer 7 has no open transaction; ${advice}`],
  ]);
});
