import { expect, it, vi } from 'vitest';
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
