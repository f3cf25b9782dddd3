import { freePort } from '@streambus/runtime/node';
import { expect, it, vi } from 'vitest';
import { nodePorts } from '../connection/node-ports.ts';
import { createCluster } from '../index.ts';
import type { Admin } from './admin.ts';

const unused = `127.0.0.1:${await freePort()}`;

/** Calls a method of a closed client, which fails with `CLIENT_CLOSED` if the arguments are accepted. */
async function call(method: keyof Admin, values: readonly unknown[]): Promise<unknown> {
  const cluster = createCluster(unused, {}, nodePorts(undefined));
  await cluster.close();
  return await Reflect.apply(cluster.admin[method], undefined, values);
}

it.each<[keyof Admin, unknown[], string]>([
  ['deleteAccessRules', [{ user: 'User:ann' }], 'unknown field user'],
  ['deleteAccessRules', [{ principal: undefined }], 'principal in the filter'],
  ['deleteAccessRules', [{ name: null }], 'name in the filter'],
  ['deleteAccessRules', [Object.create({ principal: undefined })], 'principal in the filter'],
  ['deleteAccessRules', [Object.create({ user: 'User:ann' })], 'at least one of the fields'],
  ['deleteAccessRules', [new Date(0)], 'at least one of the fields'],
  ['setQuotas', [Object.create({ user: undefined, clientId: 'web' }), {}], 'user in the entity'],
  ['deleteAccessRules', ['User:ann'], 'must be an object'],
  ['deleteAccessRules', [[{ principal: 'User:ann' }]], 'must be an object'],
  ['deleteAccessRules', [Promise.resolve({ principal: 'User:ann' })], 'must be an object'],
  ['deleteAccessRules', [new Map([['principal', 'User:ann']])], 'must be an object'],
  ['configure', [{ topic: 'orders' }, new Map([['retention.ms', -1]])], 'must be an object'],
  ['createTopic', ['orders', { config: new Map([['retention.ms', -1]]) }], 'must be an object'],
  ['setQuotas', [{ user: 'ann' }, new Map([['producer_byte_rate', 1]])], 'must be an object'],
  ['deleteAccessRules', [], 'must be an object'],
  ['setGroupOffsets', ['g', [{ topic: 't', partition: 0, offset: -5 }]], 'offset of setGroupOffsets is -5'],
  ['resetGroupOffsets', ['g', 'latest', { dryrun: true }], 'unknown field dryrun'],
  ['resetGroupOffsets', ['g', 'latest', { topics: 'orders' }], 'must be an array'],
  ['setQuotas', [{ user: 'ann', client: 'web' }, {}], 'unknown field client'],
  ['setQuotas', [{ user: undefined, clientId: 'web' }, {}], 'user in the entity'],
  ['addAccessRules', [[{ principal: 'User:ann', hosts: '10.0.0.7' }]], 'unknown field hosts'],
  ['addAccessRules', [[{ principal: 'User:ann', patternType: 'prefixed' }]], 'unknown field patternType'],
  ['configure', [{ topic: 'orders', group: 'billing' }, {}], 'the resource of configure'],
  ['resetGroupOffsets', ['g', 'latest', { topics: [] }], 'topics is empty'],
  ['resetGroupOffsets', ['g', new Date('x')], 'an invalid Date'],
  ['deleteRecords', [[{ topic: 'orders', partition: 0, offset: 1 }], { dryRun: true }], 'has no option dryRun'],
  ['deleteTopic', ['orders', { dryRun: true }], 'has no option dryRun'],
  ['growTopic', ['orders', 4, { validateOnly: true }], 'has no option validateOnly'],
  ['setPassword', ['ann', 'secret', { disconect: true }], 'unknown field disconect'],
  ['createTopic', ['orders', 4], 'must be an object'],
  ['deleteTopic', [], 'the topic of deleteTopic'],
  ['config', ['orders'], 'the resource of config'],
  ['setGroupOffsets', ['g', { 0: 1 }], 'must be an array'],
  ['reassign', [], 'must be an array'],
  ['deleteRecords', [[{ topic: 'orders', offset: 1 }]], 'partition of deleteRecords is missing'],
  ['deleteRecords', [[{ topic: 'orders', partition: -1, offset: 1 }]], 'partition of deleteRecords is -1'],
  ['config', [{ broker: 'one' }], 'broker of config'],
  ['configure', [{ topic: 'orders' }, new Map()], 'is of type Map;'],
  ['deleteTopic', [['orders']], 'is an array;'],
  ['configure', [{ broker: '' }, {}], 'broker of configure'],
])('%s rejects %j', async (method, values, text) => {
  const error = { code: 'CLIENT_INVALID', message: expect.stringContaining(text) };
  await expect(call(method, values)).rejects.toMatchObject(error);
});

it('warns of an unknown option of createTopic, and continues', async () => {
  using emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  await expect(call('createTopic', ['orders', { numPartitions: 4 }])).rejects.toMatchObject({ code: 'CLIENT_CLOSED' });
  expect(emitWarning.mock.calls).toMatchObject([
    [expect.stringContaining('numPartitions'), 'StreamBusWarning', 'SB_UNKNOWN_OPTION'],
  ]);
});
