import { apis } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { logStart } from './offsets.ts';
import { readProgress } from './progress.ts';
import { planReset } from './reset.ts';
import { type AdminTransport, requestAt } from './transport.ts';

interface ShareLog {
  readonly startOffset: number;
  /** The number of finished records from the start offset on. */
  readonly finished: number;
  readonly end: number;
  /** The number of records that arrive after each response about the group. */
  readonly arriving: number;
}

function transportOf({ startOffset, finished, end: firstEnd, arriving }: ShareLog): AdminTransport {
  let end = firstEnd;
  const partition = { partitionIndex: 0, errorCode: 0, leaderId: 1 };
  const respond = (key: number, request: unknown): object => {
    if (key === apis.metadata.key)
      return { errorCode: 0, brokers: [], topics: [{ errorCode: 0, name: 'jobs', partitions: [partition] }] };
    if (key === apis.fetch.key) return { responses: [], throttleTimeMs: 1 };
    if (key === apis.listOffsets.key) {
      const { topics } = request as { topics: { partitions: { timestamp: number }[] }[] };
      const offset = topics[0]?.partitions[0]?.timestamp === logStart ? 0 : end;
      return { topics: [{ name: 'jobs', partitions: [{ ...partition, offset }] }] };
    }
    const partitions = [{ ...partition, startOffset, lag: end - startOffset - finished }];
    end += arriving;
    return { groups: [{ groupId: 'workers', errorCode: 0, topics: [{ topicName: 'jobs', partitions }] }] };
  };
  return { call: async (_, api, request) => respond(api.key, requestAt(request, 1)) as never };
}

it.each([
  ['has finished the records after an unfinished one', { startOffset: 10, finished: 89, end: 100, arriving: 0 }, 10],
  ['receives records during the reset', { startOffset: 90, finished: 10, end: 100, arriving: 5 }, 90],
  ['has finished all records', { startOffset: 90, finished: 10, end: 100, arriving: 0 }, 100],
])('moving back skips no record of a share group that %s', async (_, log, from) => {
  const transport = transportOf(log);
  const group = { group: 'workers', type: 'share' };
  const progress = (await readProgress(transport, [group])).values.get('workers') ?? [];
  const selected = [{ topic: 'jobs', partition: 0, leader: 1 }];
  const plan = await planReset(transport, group, progress, selected, { kind: 'byRecords', records: -2 });
  expect(plan.partitions).toMatchObject([{ from, to: from - 2, isUpperBound: true }]);
});

it.each([
  [0, undefined],
  [50, true],
])('says whether a share group with %i finished records repeats some', async (finished, mayRepeat) => {
  const transport = transportOf({ startOffset: 10, finished, end: 100, arriving: 0 });
  const group = { group: 'workers', type: 'share' };
  const progress = (await readProgress(transport, [group])).values.get('workers') ?? [];
  const plan = (keepFinished: boolean) =>
    planReset(
      transport,
      group,
      progress,
      [{ topic: 'jobs', partition: 0, leader: 1 }],
      { kind: 'offset', offset: 11 },
      keepFinished,
    );
  expect((await plan(false)).partitions.map((each) => each.mayRepeat)).toEqual([mayRepeat]);
  await expect(plan(true)).rejects.toThrow('is a share group');
});
