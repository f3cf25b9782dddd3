import { apis, encodeRecordBatch, type RecordInput } from '@streambus/kafka';
import { createTopic, errorName, fresh, given, useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const test = useBroker();
const queue = { 'streambus.queue.enable': 'true' };
const badDelay = { headers: [{ key: 'streambus.delay-ms', value: 'soon' }] };

/** Sends the same batch several times in one request. Returns the error and the number of named records for each. */
async function refusals(configs: Record<string, string>, records: readonly RecordInput[], batches: number) {
  const name = fresh('refusing');
  await createTopic(test.client, name, 1, configs);
  const partitionData = Array(batches).fill({
    index: 0,
    records: encodeRecordBatch(records, { timestamp: Date.now() }),
  });
  const request = { acks: -1, timeoutMs: 30_000, topicData: [{ name, partitionData }] };
  const { responses } = await test.client.call(apis.produce, 9, request);
  return given(responses[0])
    .partitionResponses.map(({ errorCode, recordErrors }) => `${errorName(errorCode)} ${recordErrors.length}`)
    .sort();
}

it.each([
  ['a queue', queue, badDelay],
  ['a topic with delays', { 'streambus.delay.enable': 'true' }, badDelay],
  ['a compacted topic', { 'cleanup.policy': 'compact' }, { value: 'no key' }],
])('%s names 100 invalid records of a batch, and 10,000 of a request', async (_, configs, record) => {
  expect(await refusals(configs, Array(101).fill(record), 102)).toEqual([
    ...Array(2).fill('INVALID_RECORD 1'),
    ...Array(100).fill('INVALID_RECORD 100'),
  ]);
});

it('a full queue names 10,000 jobs of a request', async () => {
  const full = { ...queue, 'streambus.queue.max.jobs': '1' };
  expect(await refusals(full, Array(10_100).fill({ value: '' }), 2)).toEqual([
    'POLICY_VIOLATION 1',
    'POLICY_VIOLATION 10000',
  ]);
});
