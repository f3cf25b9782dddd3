import { expect, it } from 'vitest';
import type { CliContext } from '../../base/context.ts';
import { printDescriptions } from './describe.ts';

it.each([
  [9, /billing .* orders-0.*SB_OFFSET_BEYOND_END/],
  [4, /^$/],
])('warns only of an offset beyond the end: %d of 4', async (committedOffset, warning) => {
  const partitions = [{ partitionIndex: 0, errorCode: 0, leaderId: 1, offset: 4, committedOffset }];
  const topics = [{ errorCode: 0, name: 'orders', partitions }];
  const groups = [{ errorCode: 0, groupId: 'billing', groupType: 'classic', groupState: 'Empty', members: [], topics }];
  const coordinators = [{ errorCode: 0, key: 'billing', nodeId: 1 }];
  const call = async () => ({ errorCode: 0, brokers: [{ nodeId: 1 }], coordinators, topics, groups, results: [] });
  const warnings: string[] = [];
  const context = { stdout: { write() {} }, stderr: { write: (text: string) => warnings.push(text) } };
  await printDescriptions({ call } as never, ['billing'], {}, context as unknown as CliContext);
  expect(warnings.join('')).toMatch(warning);
});
