import {
  type AccessRule,
  accessRuleKey,
  emptySortedMap,
  latestMetadataLevel,
  type MetadataContent,
  metadataFeature,
  supportedFeatures,
} from '@streambus/metadata';
import { expect, it } from 'vitest';
import { metadataOf } from './simulated-metadata.ts';
import { batchesOf, startMs, WrittenBackup } from './written-backup.ts';

it('names the time that restores a deleted topic with the name of the selected one', async () => {
  const backup = new WrittenBackup();
  for (const at of [30, 40, 50]) await backup.metadata(at, at);
  expect((await backup.restore({ topic: 't' })).earlierTopic).toBeUndefined();
  const topicId = '00000000-0000-4000-8000-000000000002';
  await backup.metadata(10, 10, { topics: Array.from(metadataOf().topics.values(), (each) => ({ ...each, topicId })) });
  await backup.metadata(20, 20, { topics: [] });
  expect((await backup.restore({ topic: 't' })).earlierTopic).toContain(
    `--until ${new Date(startMs + 19).toISOString()}`,
  );
});

it('restores a deleted topic whose leader has uploaded again before the controller', async () => {
  const backup = new WrittenBackup();
  await backup.metadata(0, 5);
  await backup.recent(
    9000,
    { 0: { batches: batchesOf('7:x', 'commit 7 5000') }, 1: {}, 2: {} },
    { metadataVersion: 5 },
  );
  for (const at of [9100, 9200]) await backup.recent(at, {}, { metadataVersion: 6 });
  await backup.metadata(9300, 6, { topics: [] });
  expect(await backup.restore({ topic: 't', untilMs: startMs + 9299 })).toMatchObject({
    problems: [],
    logs: [{ committed: 'x.' }, {}, {}],
  });
});

function mapOf<Value extends object>(...entries: (readonly [string, Value])[]) {
  return emptySortedMap<string, Value>().setAll(new Map(entries));
}

function user(name: string, password: number) {
  const key = new Uint8Array(32).fill(password);
  return [name, [{ mechanism: 'SCRAM-SHA-256', iterations: 4096, salt: key, storedKey: key, serverKey: key }]] as const;
}

function acl(permission: AccessRule['permission'], resourceName: string) {
  const rule: AccessRule = {
    permission,
    resourceName,
    resourceType: 'topic',
    pattern: 'literal',
    principal: 'User:a',
    host: '*',
    operation: 'read',
  };
  return [accessRuleKey(rule), rule] as const;
}

function token(tokenId: string, lifeMs: number) {
  const times = { issuedMs: startMs, expiresMs: startMs + lifeMs, maxMs: startMs + lifeMs };
  return [tokenId, { tokenId, owner: 'User:a', requester: 'User:a', renewers: [], ...times }] as const;
}

it('names the access that was revoked after the requested time, and no other change', async () => {
  const backup = new WrittenBackup();
  const before: Partial<MetadataContent> = {
    brokers: Array.from(metadataOf().brokers.values(), (broker) => ({ ...broker, supportedFeatures })),
    featureLevels: new Map([[metadataFeature, latestMetadataLevel]]),
    scramCredentials: mapOf(user('gone', 1), user('kept', 1), user('leaked', 1)),
    accessRules: mapOf(acl('allow', 'kept'), acl('deny', 'lifted'), acl('allow', 'removed')),
    delegationTokens: mapOf(token('expired', 15), token('kept', 99), token('revoked', 99)),
  };
  await backup.metadata(0, 5, before);
  await backup.metadata(10, 6, before);
  const untilMs = startMs + 5;
  expect((await backup.restore({ untilMs })).revokedAccess).toBeUndefined();
  await backup.metadata(20, 7, {
    ...before,
    scramCredentials: mapOf(user('kept', 1), user('leaked', 2), user('new', 1)),
    accessRules: mapOf(acl('deny', 'denied'), acl('allow', 'kept'), acl('allow', 'new')),
    delegationTokens: mapOf(token('kept', 99)),
  });
  await backup.flip(await backup.metadata(30, 8), -1);
  expect((await backup.restore({ untilMs })).revokedAccess).toEqual([
    'the removed user gone is back',
    'an earlier password of leaked is valid again',
    'the revoked delegation token revoked of User:a is back',
    'a removed ACL is back: allow User:a read on topic removed',
    'a later ACL is missing: deny User:a read on topic denied',
  ]);
  expect((await backup.restore({ untilMs, isAtRest: true })).revokedAccess).toBeUndefined();
});
