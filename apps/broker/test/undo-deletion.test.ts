import { connect, RetryAfter } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { isFull } from '@streambus/runtime/seeds';
import { makeDirectory, runCommand, useBroker } from '@streambus-testing/broker';
import { afterAll, expect, it } from 'vitest';

const backup = makeDirectory();
afterAll(() => backup[Symbol.dispose]());
// Only deletions cause uploads.
const fixture = useBroker({
  config: { backupLocation: `file:${backup.path}`, backupMaxDelayMs: 3_600_000, transactionStateLogNumPartitions: 1 },
});
const { run } = fixture;
const restore = (options: string) => run(`restore --from file:${backup.path} --topic ${options}`);
const failure = (text: string) => ({ code: 1, stderr: expect.stringContaining(text) });
const success = { code: 0, stderr: '' };

async function upload(): Promise<void> {
  await run('topics create scratch');
  await run('topics delete scratch');
}

/** Writes five records, and commits the offset 3 as an exactly-once pipeline does. The group has the topic's name. */
async function runPipeline(name: string): Promise<void> {
  await run(`topics create ${name}`);
  await run(`produce ${name}`, 'a\nb\nc\nd\ne\n');
  await run(`consume ${name} --group ${name} --from-beginning --max-messages 1`);
  const { client } = fixture;
  await expect
    .poll(() => client.call(apis.findCoordinator, 2, { key: name, keyType: 1 }))
    .toMatchObject({ errorCode: 0 });
  const init = () => client.call(apis.initProducerId, 1, { transactionalId: name, transactionTimeoutMs: 60_000 });
  await expect.poll(init).toMatchObject({ errorCode: 0 });
  const { producerId, producerEpoch } = await init();
  const producer = { transactionalId: name, producerId, producerEpoch, groupId: name };
  await client.call(apis.addOffsetsToTxn, 1, producer);
  const topics = [{ name, partitions: [{ partitionIndex: 0, committedOffset: 3, committedMetadata: null }] }];
  await client.call(apis.txnOffsetCommit, 1, { ...producer, topics });
  await client.call(apis.endTxn, 1, { ...producer, committed: true });
  await expect.poll(() => committed(name)).toBe(3);
}

async function committed(name: string): Promise<number | undefined> {
  const { topics } = await fixture.client.call(apis.offsetFetch, 3, {
    groupId: name,
    topics: [{ name, partitionIndexes: [0] }],
  });
  return topics[0]?.partitions[0]?.committedOffset;
}

it('continues an exactly-once pipeline at its last commit, which a restore aborts', async () => {
  await runPipeline('input');
  expect(JSON.parse((await run('topics delete input --json')).stdout)).toEqual([
    { topic: 'input', deleted: true, backup: 'saved' },
  ]);
  await upload();
  const [until] = /--until \S+/.exec((await restore('input')).stderr) ?? [];
  expect(await restore(`input ${until}`)).toMatchObject(success);
  expect(await committed('input')).toBe(3);
});

it('adds the unfinished jobs of a deleted queue to the one that its clients have created again', async () => {
  await using cluster = connect(fixture.broker.bootstrap);
  const mails = cluster.queue('mails');
  await run('queues create mails --config streambus.queue.max.jobs=50');
  for (const id of ['cancelled', 'both', 'waiting']) await mails.add('old', { id, replace: true });
  await mails.add('old', { id: 'later', delayMs: 3_600_000 });
  await mails.cancel('cancelled');
  const list = async (state: string) => JSON.parse((await run(`queues jobs mails --state ${state} --json`)).stdout);
  const [{ due }] = await list('delayed');
  expect(due).toBeDefined();
  await run('queues delete mails');
  expect(await restore('mails')).toMatchObject(failure('add --jobs'));
  await run('queues create mails');
  await run('queues add mails "new" --id both');

  const stdout = expect.stringMatching(/copied 3 unfinished jobs.*--config streambus.queue.max.jobs=50/s);
  expect(await restore('mails --jobs')).toMatchObject({ ...success, stdout });
  expect(await list('waiting')).toMatchObject([
    { id: 'both', data: '"new"' },
    { id: 'waiting', data: '"old"' },
  ]);
  expect(await list('delayed')).toMatchObject([{ id: 'later', due }]);
});

it('finds a deleted queue behind its successor, keeps the order of a key, and adds the jobs only once', async () => {
  await using cluster = connect(fixture.broker.bootstrap);
  const queue = cluster.queue<number>('steps');
  for (const step of [1, 2]) await queue.add(step, { key: 'account' });
  await queue.add(3, { key: 'account', delayMs: 3_600_000 });
  const list = async (state: string) => JSON.parse((await run(`queues jobs steps --state ${state} --json`)).stdout);
  const worker = queue.work({ onError: () => {} }, () => Promise.reject(new RetryAfter(3_600_000)));
  await expect.poll(() => list('delayed')).toHaveLength(2);
  await worker.close();
  await run('queues delete steps');
  await run('queues create steps');
  await run('queues add steps 0');
  await upload();

  const [until = 'no time'] = /--until \S+/.exec((await restore('steps --jobs')).stderr) ?? [];
  expect((await restore('steps --as steps-copy')).stderr).toMatch(new RegExp(`${until} .*SB_EARLIER_TOPIC`));
  const undo = () => restore(`steps --jobs ${until}`);
  expect(await undo()).toMatchObject({ ...success, stdout: expect.stringContaining('after any newer jobs') });
  const second = await undo();
  expect(second).toMatchObject(failure('an earlier restore has finished'));
  expect(await list('waiting')).toMatchObject([{ data: '0' }, { data: '1' }, { data: '2' }]);
  expect(await list('delayed')).toMatchObject([{ data: '3' }]);
  await run(/"streambus (.*)"/.exec(second.stderr)?.[1] ?? '');
  expect(await undo()).toMatchObject(success);
});

it('fails if a data directory brings a removed user back, and says that it needs no second restore', async () => {
  await using cluster = connect(fixture.broker.bootstrap);
  using directory = makeDirectory();
  await cluster.admin.setPassword('leaver', 'a long password');
  await run('topics create last');
  await run('topics delete last');
  await run('users remove leaver');
  await upload();
  const [, until = ''] = /--until (\S+)/.exec((await restore('last')).stderr) ?? [];
  const into = (name: string, ...more: string[]) =>
    runCommand([
      'restore',
      '--from',
      `file:${backup.path}`,
      '--until',
      until,
      '--data-dir',
      `${directory.path}/${name}`,
      ...more,
    ]);
  expect(await into('first')).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/user leaver is back.*without a second restore/),
  });
  expect(await into('first', '--accept-loss')).toMatchObject(failure('that has finished'));
  expect(await into('second', '--accept-loss')).toMatchObject({
    ...success,
    stdout: expect.stringContaining('user leaver is back'),
  });
});

if (isFull()) {
  it('makes a topic of a deleted queue on request, and still finds the queue afterwards', async () => {
    await run('queues create flat');
    await run('queues delete flat');
    expect(await restore('flat --as flat')).toMatchObject(success);
    await run('topics delete flat');
    expect(await restore('flat --jobs')).toMatchObject(failure('an earlier flat was deleted, and --until'));
  });

  it('prints the offsets of a group that has members', async () => {
    await using cluster = connect(fixture.broker.bootstrap);
    await runPipeline('busy');
    for await (const _ of cluster.read('busy', { group: 'busy' })) {
      await upload();
      expect((await restore('busy --as busy-copy')).stdout).toMatch(
        /groups reset busy": busy-copy-0 --to-offset [13]\n/,
      );
      break;
    }
  });

  it('restores the protection of topics and queues, and runs no job twice or while paused', async () => {
    const protect = '--config streambus.deletion.protection=true';
    await run(`topics create ledger ${protect}`);
    await run(`queues create hooks ${protect}`);
    await run('queues add hooks 1');
    await run('queues pause hooks');
    await run('queues create running');
    await run('queues create wide --partitions 2');
    await upload();
    expect(await restore('ledger --jobs')).toMatchObject(failure('leave out --jobs'));
    expect(await restore('hooks --jobs')).toMatchObject(failure('was not deleted'));
    expect(await restore('hooks --jobs --as ledger')).toMatchObject(failure('ledger is not a queue'));
    expect(await restore('hooks --jobs --as running')).toMatchObject(failure('pause it first'));
    expect(await restore('hooks --jobs --as wide')).toMatchObject(failure('as many partitions'));
    expect(await restore('hooks --jobs --as hooks-copy')).toMatchObject(success);
    expect(await restore('ledger --as ledger-copy')).toMatchObject({
      ...success,
      stdout: expect.stringContaining('ledger-copy is protected'),
    });
    expect(await run('queues delete hooks-copy')).toMatchObject(failure('is protected'));
    expect(await run('topics delete ledger-copy')).toMatchObject(failure('is protected'));
  });

  it('restores active jobs and several pages in order, and names the failed jobs', async () => {
    await using cluster = connect(fixture.broker.bootstrap);
    const queue = cluster.queue<number>('many');
    const numbers = Array.from({ length: 2500 }, (_, index) => index);
    await Promise.all(numbers.map((number) => queue.add(number, { key: 'all', attempts: 1 })));
    const [active, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const worker = queue.work({ onError: () => {} }, async ({ data }) => {
      if (data === 0) throw new Error('broken');
      if (data === 1) return;
      active.resolve();
      await released.promise;
    });
    await active.promise;
    await upload();
    released.resolve();
    await worker.close();
    expect((await restore('many --jobs --as many-copy')).stdout).toMatch(/copied 2498 unfinished jobs.*1 failed/s);
    const copied: number[] = [];
    for await (const { value } of cluster.read('many-copy', { until: 'end' })) copied.push(Number(String(value)));
    expect(copied).toEqual(numbers.slice(2));
  });
}
