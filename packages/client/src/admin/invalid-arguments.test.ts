import { expect, it, vi } from 'vitest';
import { deleteRecords, logEnd } from './operations/offsets.ts';
import { alterReassignments, type NewReassignment } from './operations/reassignments.ts';

it('does not cancel the reassignment of a partition whose replicas are missing', async () => {
  const call = vi.fn();
  const wanted = [{ topic: 'orders', partition: 0 }] as NewReassignment[];
  await expect(alterReassignments({ call }, wanted)).rejects.toMatchObject({
    code: 'CLIENT_INVALID',
    message: expect.stringContaining('replicas of orders-0 is undefined'),
  });
  expect(call).not.toHaveBeenCalled();
});

it.each([
  [[4, 2], 4],
  [[logEnd, 2], logEnd],
])('deletes up to the furthest offset of a partition that is listed twice: %j', async (offsets, offset) => {
  const call = vi.fn().mockResolvedValue({ topics: [] });
  await deleteRecords(
    { call },
    offsets.map((each) => ({ topic: 'orders', partition: 0, leader: 1, offset: each })),
  );
  expect(call.mock.calls[0]?.[2].topics).toEqual([{ name: 'orders', partitions: [{ partitionIndex: 0, offset }] }]);
});
