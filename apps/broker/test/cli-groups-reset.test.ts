import { connect } from '@streambus/client';
import { useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const test = useBroker();
const { run } = test;

it('creates a missing group from a file only on request', async () => {
  await run('topics create orders');
  const reset = (args: string) => run(`groups reset ${args} --from-file - --yes`, 'orders 0 0\n');
  expect(await reset('billing orders')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('creates the group'),
  });
  expect(await reset('audit --from-group billing')).toMatchObject({ code: 0 });
  expect(await reset('biling')).toMatchObject({ code: 1, stderr: expect.stringContaining('no group "biling"') });
  expect(JSON.parse((await run('groups list --json')).stdout)).toMatchObject([
    { group: 'audit' },
    { group: 'billing' },
  ]);
});

it('says that the group of a queue has no offsets', async () => {
  await run('queues create mails');
  await using cluster = connect(test.broker.bootstrap);
  const mails = cluster.queue('mails');
  await mails.add({});
  const started = Promise.withResolvers<void>();
  const worker = mails.work(() => started.resolve());
  await started.promise;
  await worker.close();
  expect(await run('groups reset mails --to-beginning --yes')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('is a job queue'),
  });
});
