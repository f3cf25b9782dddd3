import { connect } from '@streambus/client';
import { useBroker } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';
import { mirrorCalls } from './mirror-calls.ts';

const config = { authorizerClassName: 'StandardAuthorizer', allowEveryoneIfNoAclFound: true } as const;
const target = useBroker({ config });

const denial = (name: string) =>
  ({ resource: 'topic', name, principal: 'User:guest', operation: 'read', permission: 'deny' }) as const;

async function rulesHere(name: string): Promise<readonly string[]> {
  await using here = connect(target.broker.bootstrap);
  return (await here.admin.accessRules({ resource: 'topic', name })).map(({ principal }) => principal);
}

/** A stop of no topic makes the mirror compare the ACLs at once. */
const compareNow = (mirror: ReturnType<typeof mirrorCalls>) => mirror.call('stop', {}, { topics: ['absent'] });

it('copies an ACL that is deleted in the source and created again before the next comparison', async () => {
  await using source = await startBroker({ storage: 'temp', config });
  await using there = connect(source.bootstrap);
  await there.admin.addAccessRules([denial('payroll')]);
  const mirror = mirrorCalls(target.client, 'recreated');
  await mirror.create(source.bootstrap, 'none', { also: 'acls' });
  await compareNow(mirror);
  await compareNow(mirror);
  await there.admin.deleteAccessRules({ name: 'payroll' });
  await compareNow(mirror);
  expect(await rulesHere('payroll')).toEqual([]);
  await there.admin.addAccessRules([denial('payroll')]);
  expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
  expect(await rulesHere('payroll')).toEqual(['User:guest']);
});

it.each([
  { name: 'without-topics', topics: [], fixed: {} },
  { name: 'same-cluster-id', topics: ['orders'], fixed: { clusterId: 'MkU3OEVBNTcwNTJENDM2Qg' } },
])('keeps the ACLs when an empty cluster replaces the source: $name', async ({ name, topics, fixed }) => {
  const mirror = mirrorCalls(target.client, name);
  const options = { storage: 'temp', config: { ...config, ...fixed } } as const;
  let bootstrap: string;
  {
    await using lost = await startBroker(options);
    bootstrap = lost.bootstrap;
    await using there = connect(bootstrap);
    for (const topic of topics) await there.admin.createTopic(topic);
    await there.admin.addAccessRules([denial(name)]);
    await mirror.create(bootstrap, 'none', { also: 'acls' });
    await compareNow(mirror);
    expect(await rulesHere(name)).toEqual(['User:guest']);
  }
  await using empty = await startBroker({ ...options, port: Number(bootstrap.split(':').at(-1)) });
  await using there = connect(empty.bootstrap);
  for (const topic of topics) await there.admin.createTopic(topic);
  await compareNow(mirror);
  expect(await rulesHere(name)).toEqual(['User:guest']);
  expect(await mirror.missing()).toEqual([expect.stringContaining('the source seems to be another cluster')]);

  await mirror.succeed('alter', { 'bootstrap.servers': bootstrap });
  expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
  expect(await rulesHere(name)).toEqual([]);
});

it('copies the ACLs of the schema registry only with the schemas, and keeps them afterwards', async () => {
  await using source = await startBroker({ storage: 'temp', config });
  await using there = connect(source.bootstrap);
  await using here = connect(target.broker.bootstrap);
  await there.admin.createTopic('_schemas', { partitions: 1, config: { 'cleanup.policy': 'compact' } });
  const reader = { principal: 'User:billing', operation: 'read', permission: 'allow' } as const;
  await there.admin.addAccessRules([
    { ...reader, resource: 'subject', name: 'revoked' },
    { ...reader, resource: 'subject', name: 'salaries' },
    { ...reader, resource: 'registry', name: 'schema-registry' },
  ]);
  const mirror = mirrorCalls(target.client, 'registry');
  const copied = async () => {
    await compareNow(mirror);
    return (await here.admin.accessRules({ principal: reader.principal })).map(({ name }) => name).sort();
  };
  await mirror.create(source.bootstrap, '*', { also: 'acls' });
  expect(await copied()).toEqual([]);
  expect(await mirror.missing()).toEqual([]);

  await mirror.succeed('alter', { topics: '*,_schemas' });
  expect(await copied()).toEqual(['revoked', 'salaries', 'schema-registry']);

  // The topic stays with the mirror.
  await mirror.succeed('alter', { topics: '*' });
  await mirror.succeed('pause');
  await there.admin.deleteAccessRules({ name: 'revoked' });
  expect(await mirror.missing()).toContainEqual(expect.stringMatching(/subject revoked" was deleted/));
  await mirror.succeed('resume');
  expect(await copied()).toEqual(['salaries', 'schema-registry']);

  expect(await mirror.stop({ topics: ['_schemas'] })).toMatchObject({ isStopped: true });
  expect(await copied()).toEqual(['salaries', 'schema-registry']);
  expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
});

it('copies no ACLs of another cluster at the address of the source, even if it would delete none', async () => {
  const name = 'foreign';
  const mirror = mirrorCalls(target.client, name);
  let bootstrap: string;
  {
    await using lost = await startBroker({ storage: 'temp', config });
    bootstrap = lost.bootstrap;
    await mirror.create(bootstrap, 'none', { also: 'acls' });
    await compareNow(mirror);
  }
  await using other = await startBroker({ storage: 'temp', config, port: Number(bootstrap.split(':').at(-1)) });
  await using there = connect(other.bootstrap);
  const restart = async (): Promise<void> => {
    await mirror.succeed('pause');
    await mirror.succeed('resume');
    await compareNow(mirror);
  };
  // A comparison without differences must not make it the source either.
  await restart();
  await there.admin.addAccessRules([{ ...denial(name), permission: 'allow' }]);
  await restart();
  expect(await rulesHere(name)).toEqual([]);
  expect(await mirror.missing()).toEqual([expect.stringContaining('the source seems to be another cluster')]);

  await mirror.succeed('alter', { 'bootstrap.servers': bootstrap });
  expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
  expect(await rulesHere(name)).toEqual(['User:guest']);
});
