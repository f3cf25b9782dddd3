import { apiList, apis, encodeResponse, versionsOf } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { errorResponse } from './error-response.ts';

it.each(apiList.map((api) => [api.name, api] as const))('%s can fail as a whole in every version', (_name, api) => {
  const { minServedVersion, maxServedVersion } = versionsOf(api);
  for (let version = minServedVersion; version <= maxServedVersion; version++) {
    expect(encodeResponse(api, version, 1, errorResponse(api, {}, 34))).not.toHaveLength(0);
  }
});

it('sets the error for each thing that the request names', () => {
  const partitions = [{ index: 0 }, { index: 1 }];
  expect(
    errorResponse(apis.produce, { acks: 1, topicData: [{ name: 'a', partitionData: partitions }] }, 34),
  ).toMatchObject({
    responses: [
      {
        name: 'a',
        partitionResponses: [
          { index: 0, errorCode: 34 },
          { index: 1, errorCode: 34 },
        ],
      },
    ],
  });
  expect(errorResponse(apis.deleteGroups, { groupsNames: ['a', 'b'] }, 34)).toMatchObject({
    results: [
      { groupId: 'a', errorCode: 34 },
      { groupId: 'b', errorCode: 34 },
    ],
  });
});
