import { type ClientError, connect } from '@streambus/client';
import { ignoreKafkajsTimerWarning } from '@streambus-testing/harness';
import { startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readCommitted } from './support/read-committed.ts';

beforeAll(ignoreKafkajsTimerWarning);

let broker: TestBroker;
beforeAll(async () => {
  broker = await startBroker({ config: { numPartitions: 2 } });
});
afterAll(() => broker.close());

it('commits what was sent, and aborts it when the work fails', async () => {
  await using cluster = connect(broker.bootstrap);
  for (let round = 0; round < 3; round++) {
    await cluster.transaction('shipping', async (transaction) => {
      // Without waiting for the first one.
      void transaction.send('parcels', { key: 'a', value: `${round}a` });
      await transaction.send('parcels', { key: 'b', value: `${round}b` });
    });
    const failing = cluster.transaction('shipping', async (transaction) => {
      await transaction.send('parcels', { key: 'a', value: 'aborted' });
      throw new Error('no stamps');
    });
    await expect(failing).rejects.toThrow('no stamps');
  }
  const values = await readCommitted(broker.bootstrap, 'parcels', 6);
  expect(values.toSorted()).toEqual(['0a', '0b', '1a', '1b', '2a', '2b']);
});

it('does not commit without a record that could not be sent', async () => {
  await using cluster = connect(broker.bootstrap);
  const work = cluster.transaction('mixed', async (transaction) => {
    void transaction.send('mixed', { value: 'good' });
    void transaction.send('mixed', { value: 'x'.repeat(2_000_000) }).catch(() => {});
  });
  await expect(work).rejects.toMatchObject({ code: 'CLIENT_TOO_LARGE' });
  await cluster.transaction('mixed', (transaction) => transaction.send('mixed', { value: 'next' }));
  expect(await readCommitted(broker.bootstrap, 'mixed', 1)).toEqual(['next']);
});

it('ends the transactions of a process that was replaced', async () => {
  await using first = connect(broker.bootstrap);
  await using second = connect(broker.bootstrap);
  const replaced = Promise.withResolvers<void>();
  const begun = Promise.withResolvers<void>();
  const old = first.transaction('one', async (transaction) => {
    await transaction.send('fenced', { value: 'old' });
    begun.resolve();
    await replaced.promise;
  });
  await begun.promise;
  await second.transaction('one', (transaction) => transaction.send('fenced', { value: 'new' }));
  replaced.resolve();
  await expect(old).rejects.toSatisfy((error: ClientError) => error.outcome === 'rejected');
  const again = first.transaction('one', (transaction) => transaction.send('fenced', { value: 'older' }));
  await expect(again).rejects.toMatchObject({ code: 'CLIENT_FENCED' });
  expect(await readCommitted(broker.bootstrap, 'fenced', 1)).toEqual(['new']);
});
