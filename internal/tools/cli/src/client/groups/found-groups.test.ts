import type { AdminTransport } from '@streambus/client/admin';
import { errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { findGroups } from './found-groups.ts';

/** A cluster in which the coordinator of `billing` is moving: the old one has dropped it, and the new one lists it too late. */
function whileMoving(errorCode: number): AdminTransport {
  const responses: Readonly<Record<string, object>> = {
    Metadata: { errorCode: 0, brokers: [{ nodeId: 1 }, { nodeId: 2 }], topics: [] },
    ListGroups: { errorCode: 0, groups: [] },
    FindCoordinator: { errorCode: 0, nodeId: 2 },
    DescribeGroups: { groups: [{ groupId: 'billing', errorCode, groupState: 'Empty', members: [] }] },
  };
  const ofOtherType = { groups: [{ groupId: 'billing', errorCode: errorCodes.GROUP_ID_NOT_FOUND, members: [] }] };
  return { call: async (_target, api) => (responses[api.name] ?? ofOtherType) as never };
}

it('a group that no broker lists is found at its coordinator', async () => {
  expect(await findGroups(whileMoving(0), ['billing'])).toMatchObject({
    found: [{ group: 'billing', type: 'classic', state: 'Empty', coordinator: 2 }],
    missing: [],
  });
});

it('a group is missing only if its coordinator says so', async () => {
  expect((await findGroups(whileMoving(errorCodes.GROUP_ID_NOT_FOUND), ['billing'])).missing).toEqual(['billing']);
  await expect(findGroups(whileMoving(errorCodes.NOT_COORDINATOR), ['billing'])).rejects.toThrow(
    'cannot find the group "billing"',
  );
});
