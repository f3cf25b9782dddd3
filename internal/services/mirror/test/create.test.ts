import { connectClient, createTopic, runCommand, startTcpProxy, useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { mirrorCalls } from './mirror-calls.ts';

const source = useBroker();
const target = useBroker();

it('accepts only one of two concurrent mirrors with the same name', async () => {
  await using other = await connectClient(target.broker.bootstrap);
  const from = { 'bootstrap.servers': source.broker.bootstrap };
  const responses = await Promise.all([
    mirrorCalls(target.client, 'twice').call('create', { ...from, topics: 'a', groups: 'a' }),
    mirrorCalls(other, 'twice').call('create', { ...from, topics: 'b' }),
  ]);
  const created = responses.flatMap(({ mirrors }) => mirrors.map(({ topics, groups }) => `${topics}/${groups}`));
  expect(created).toEqual([expect.toBeOneOf(['a/a', 'b/'])]);
});

it('warns about named topics that are internal or absent, and copies the others', async () => {
  await createTopic(source.client, 'orders');
  const mirror = mirrorCalls(target.client, 'internal');
  const topics = 'orders, __consumer_offsets, odrers';
  const warned = {
    problem: expect.stringContaining(
      'internal topics are never copied: __consumer_offsets; the source cluster lists no topic odrers;',
    ),
  };
  expect(await mirror.create(source.broker.bootstrap, topics)).toMatchObject(warned);
  expect(await mirror.succeed('alter', { topics })).toMatchObject(warned);
  expect(await mirror.stop()).toMatchObject({ isStopped: true, partitions: [{ topic: 'orders' }] });
});

it('says that the mirror may exist if the response to a creation is lost', async () => {
  const name = 'lost-response';
  let responsesWithName = 0;
  using proxy = await startTcpProxy(target.broker.kafkaAddress.port, {
    onResponse(bytes, client) {
      if (bytes.includes(name) && ++responsesWithName === 1) client.end();
    },
  });
  const environment = { STREAMBUS_BOOTSTRAP: `127.0.0.1:${proxy.port}` };
  const args = ['mirror', 'create', name, '--from', source.broker.bootstrap, '--topics', 'back*', '--truncate'];
  expect(await runCommand(args, { environment, input: '' })).toMatchObject({
    code: 1,
    stderr: expect.stringContaining(`may have taken effect; check "streambus mirror status ${name}"`),
  });
});
