import { apis, batchLastOffset } from '@streambus/kafka';
import { createTopic, given, produceValues, runCommand, useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { endOffsetOf, mirrorCalls } from './mirror-calls.ts';

const [source, target] = [useBroker(), useBroker()];

it('lets consumers reach the end of a copy whose last records were deleted before they were mirrored', async () => {
  const name = 'expired';
  await createTopic(source.client, name);
  await produceValues(source.client, name, ['a']);
  const mirror = mirrorCalls(target.client, name);
  await mirror.create(source.broker.bootstrap, name);
  await mirror.whenMissing();
  await mirror.succeed('pause');
  await produceValues(source.client, name, ['b', 'c']);
  const deleted = [{ name, partitions: [{ partitionIndex: 0, offset: 3 }] }];
  await source.client.call(apis.deleteRecords, 2, { topics: deleted, timeoutMs: 10_000 });
  await mirror.succeed('resume');
  await expect.poll(() => endOffsetOf(target.client, name)).toBe(3);

  const topics = [{ topic: name, partitions: [{ partition: 0, fetchOffset: 1, partitionMaxBytes: 1000 }] }];
  const request = { maxWaitMs: 0, minBytes: 1, maxBytes: 1000, topics, forgottenTopicsData: [] };
  const { responses } = await target.client.call(apis.fetch, 12, request);
  expect(batchLastOffset(given(responses[0]?.partitions[0]?.records ?? undefined))).toBe(2);
  const args = ['consume', name, '--from-beginning', '--exit-on-end', '--bootstrap', target.broker.bootstrap];
  expect(await runCommand(args)).toMatchObject({ code: 0, stdout: 'a\n' });
});
