import { errorCodes } from '@streambus/kafka';
import { expect, it, vi } from 'vitest';
import { deleteRecords, logEnd } from './operations/offsets.ts';
import { alterReassignments, type NewReassignment } from './operations/reassignments.ts';
import { deleteUser, type PasswordOptions, setPassword } from './operations/users.ts';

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

it.each([
  { listed: ['SCRAM-SHA-256'], stored: [1, 2] },
  { listed: ['SCRAM-SHA-256', 'SCRAM-SHA-512'], stored: [2] },
])('deletes every credential of a user whose description is outdated: %j', async ({ listed, stored }) => {
  const left = new Set(stored);
  const call = vi.fn().mockImplementation(async (_target, _api, { deletions: [{ mechanism }] }) => ({
    results: [{ errorCode: left.delete(mechanism) ? 0 : errorCodes.RESOURCE_NOT_FOUND }],
  }));
  const ann = { user: 'ann', credentials: listed.map((mechanism) => ({ mechanism, iterations: 4096 })) };
  await deleteUser({ call }, ann);
  expect([...left]).toEqual([]);
  await expect(deleteUser({ call }, ann)).rejects.toMatchObject({ kafkaError: 'RESOURCE_NOT_FOUND' });
});

it('rejects mechanisms that are not an array', async () => {
  const options = { mechanisms: 'SCRAM-SHA-256' } as unknown as PasswordOptions;
  await expect(setPassword({ call: vi.fn() }, { bytes: vi.fn() }, 'ann', 'secret', options)).rejects.toMatchObject({
    code: 'CLIENT_INVALID',
    message: 'mechanisms is "SCRAM-SHA-256"; it must be an array',
  });
});

it.each([
  [errorCodes.DUPLICATE_RESOURCE, 'nothing was changed'],
  [errorCodes.UNSUPPORTED_SASL_MECHANISM, 'has refused'],
  [errorCodes.NONE, 'may have changed'],
])('fails if a broker responds with %i, and does not confirm that it disconnects', async (errorCode, message) => {
  const call = vi.fn().mockResolvedValue({ results: [{ errorCode, errorMessage: null }] });
  const random = { bytes: (length: number) => new Uint8Array(length) };
  await expect(setPassword({ call }, random, 'ann', 'secret', { disconnect: true })).rejects.toThrow(message);
  expect(call).toHaveBeenCalledOnce();
});

it.each([
  [errorCodes.NONE, [2]],
  [errorCodes.DUPLICATE_RESOURCE, [2, 1, 1]],
])('sends the credentials of a password together, and after the response %i as %j', async (errorCode, counts) => {
  const call = vi.fn().mockResolvedValue({ results: [{ errorCode: errorCodes.NONE }] });
  call.mockResolvedValueOnce({ results: [{ errorCode }] });
  await setPassword({ call }, { bytes: (length) => new Uint8Array(length) }, 'ann', 'secret');
  expect(call.mock.calls.map(([, , request]) => request.upsertions.length)).toEqual(counts);
});
