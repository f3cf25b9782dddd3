import { readFile } from 'node:fs/promises';
import { ShareConsumer, type ShareLogin } from 'streambus';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type SecuredBroker, startSecuredBroker } from './support/secured-broker.ts';

let broker: SecuredBroker;
let ca = '';

beforeAll(async () => {
  broker = await startSecuredBroker();
  ca = await readFile(broker.authority, 'utf8');
  await broker.administrate(['users', 'add', 'alice'], 'alice-secret');
  const permissions = '--allow read,describeConfigs,alterConfigs --topic jobs --group jobs- --prefixed';
  await broker.administrate(['acls', 'add', 'alice', ...permissions.split(' ')]);
  await broker.administrate(['topics', 'create', 'jobs', 'secret']);
  await broker.administrate(['produce', 'jobs'], 'one\ntwo\n');
});

afterAll(() => broker?.[Symbol.asyncDispose]());

function workerOf(sasl: ShareLogin, topic = 'jobs'): ShareConsumer {
  const tls = { ca };
  const groupId = `jobs-${sasl.mechanism}`;
  return new ShareConsumer({ brokers: [broker.bootstrap], groupId, topics: [topic], fromBeginning: true, tls, sasl });
}

const user = { username: 'alice', password: 'alice-secret' };

it.each<ShareLogin>([
  { mechanism: 'PLAIN', ...user },
  { mechanism: 'SCRAM-SHA-256', ...user },
  { mechanism: 'SCRAM-SHA-512', ...user },
  { mechanism: 'OAUTHBEARER', token: () => broker.tokenOf('alice') },
])('a worker authenticates over TLS with $mechanism and takes its records', async (sasl) => {
  const found: string[] = [];
  const worker = workerOf(sasl);
  await worker.run(async (record) => {
    found.push(record.text());
    if (found.length === 2) void worker.stop();
  });
  expect(found).toEqual(['one', 'two']);
});

it('a worker is refused with a wrong password, and without a permission to the topic', async () => {
  const wrong = workerOf({ mechanism: 'SCRAM-SHA-256', ...user, password: 'wrong' });
  await expect(wrong.run(async () => {})).rejects.toMatchObject({ code: 'SHARE_ACCESS_DENIED' });
  const withoutPermission = workerOf({ mechanism: 'SCRAM-SHA-256', ...user }, 'secret');
  await expect(withoutPermission.run(async () => {})).rejects.toMatchObject({ code: 'SHARE_ACCESS_DENIED' });
});
