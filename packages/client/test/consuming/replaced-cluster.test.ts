import { connect } from '@streambus/client';
import { freePort } from '@streambus/runtime/node';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';

it('continues with transactions after an empty cluster has replaced the old one', async () => {
  const port = await freePort();
  await using old = await startBroker({ port });
  await using cluster = connect(old.bootstrap);
  const send = (value: string) => cluster.transaction('id', (transaction) => transaction.send('orders', { value }));
  await send('old');
  await old.close();
  await using replacement = await startBroker({ port });
  await using reader = connect(replacement.bootstrap);
  await reader.admin.createTopic('orders');
  await expect(send('refused')).rejects.toMatchObject({ code: 'CLIENT_ABORTED', retriable: true });
  await send('new');
  const values: string[] = [];
  for await (const { value } of reader.read('orders', { until: 'end' })) values.push(String(value));
  expect(values).toEqual(['new']);
});
