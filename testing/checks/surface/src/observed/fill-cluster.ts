import { setTimeout as sleep } from 'node:timers/promises';
import { connect, type ProcessingTransaction, RetryAfter } from '@streambus/client';

const hourMs = 3_600_000;

/**
 * Creates the state that no command can: failed, completed and held jobs, a group with a member, and an open transaction. The clients stay
 * connected until the result is disposed.
 */
export async function fillCluster(bootstrap: string): Promise<AsyncDisposable> {
  await using resources = new AsyncDisposableStack();
  const cluster = connect(bootstrap);
  resources.defer(() => cluster.close().catch(() => {}));

  const mails = cluster.queue('mails', { attempts: 1 });
  await mails.schedule('yearly', { cron: '@yearly' }, {});
  for (const id of ['failed-1', 'failed-2']) await mails.add({}, { id });
  for (const id of ['delayed-1', 'delayed-2']) await mails.add({}, { id, delayMs: hourMs });
  const worker = mails.work({ onError: () => {} }, () => Promise.reject(new Error('no such address')));
  while ((await mails.counts()).failed < 2) await sleep(50);
  await worker.close();

  const hooks = cluster.queue('hooks', { keepMs: hourMs, key: 'shop' });
  for (const id of ['done', 'limited', 'held']) await hooks.add({}, { id });
  const sender = hooks.work(({ id }) =>
    id === 'done' ? 200 : Promise.reject(new RetryAfter(hourMs, { hold: 'key' })),
  );
  while ((await hooks.counts()).delayed < 1) await sleep(50);
  await sender.close();

  await cluster.admin.createTopic('reminders', { partitions: 1, config: { 'streambus.delay.enable': 'true' } });
  const headers = { 'streambus.delay-ms': String(hourMs) };
  for (const value of ['one', 'two']) await cluster.send('reminders', { key: 'ann', value, headers });

  for (const name of ['payments', 'payments-failed']) await cluster.admin.createTopic(name, { partitions: 1 });
  await cluster.send('payments', { key: 'ann', value: '12' });
  const failing = { group: 'bank', deadLetterTopic: 'payments-failed', maxAttempts: 1, onError: () => {} };
  const payer = cluster.run('payments', failing, () => Promise.reject(new Error('the bank is closed')));
  while ((await cluster.admin.offsets('payments-failed', 'end'))[0]?.offset !== 1) await sleep(50);
  await payer.close();

  await cluster.admin.createTopic('events', { partitions: 1 });
  await cluster.send('events', { value: 'one' });
  await cluster.run('events', { group: 'live' }, () => {}).ready;

  const [sent, released] = [Promise.withResolvers<unknown>(), Promise.withResolvers<void>()];
  const stayOpen = async (transaction: ProcessingTransaction): Promise<void> => {
    sent.resolve(await transaction.send('events', { value: 'two' }));
    await released.promise;
  };
  // The session aborts it, so it fails in the end.
  cluster.transaction('open', stayOpen, { timeoutMs: 900_000 }).catch(sent.reject);
  resources.defer(released.resolve);
  await sent.promise;
  return resources.move();
}
