import type { AdminTransport } from '@streambus/client/admin';
import { apis } from '@streambus/kafka';
import { expect, it } from 'vitest';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { printGroups } from './list.ts';

it('prints the groups and fails, if their coordinator stops after it has listed them', async () => {
  const transport: AdminTransport = {
    async call(_, { key }) {
      if (key === apis.metadata.key) return { errorCode: 0, brokers: [{ nodeId: 1 }], topics: [] } as never;
      if (key !== apis.listGroups.key) throw new CliError('CLI_FAILED', 'broker 1 is not running');
      return { errorCode: 0, groups: [{ groupId: 'billing', groupType: 'classic', groupState: 'Stable' }] } as never;
    },
  };
  const printed: string[] = [];
  const output = { write: (text: string) => printed.push(text) };
  const context = { stdout: output, stderr: output } as unknown as CliContext;
  await expect(printGroups(transport, { json: true }, context)).rejects.toThrow('broker 1 is not running');
  expect(JSON.parse(printed.join(''))).toMatchObject([{ group: 'billing', members: null, lag: null }]);
});

it('flags a group whose offset is beyond the end', async () => {
  const partitions = [{ partitionIndex: 0, errorCode: 0, leaderId: 1, offset: 4, committedOffset: 9 }];
  const topics = [{ errorCode: 0, name: 'orders', partitions }];
  const groups = [{ errorCode: 0, groupId: 'billing', groupType: 'classic', groupState: 'Empty', topics }];
  const transport = { call: async () => ({ errorCode: 0, brokers: [{ nodeId: 1 }], topics, groups }) as never };
  const printed: string[] = [];
  const output = { write: (text: string) => printed.push(text) };
  await printGroups(transport, { json: true }, { stdout: output, stderr: output } as unknown as CliContext);
  expect(printed.pop()).toMatch(/billing .* orders-0.*SB_OFFSET_BEYOND_END/);
  expect(JSON.parse(printed.join(''))).toMatchObject([{ lag: 0, isBeyondEnd: true }]);
});
