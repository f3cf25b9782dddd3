import { chmod, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { Admin } from '@platformatic/kafka';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { type BrokerConfig, makeBrokerConfig } from '@streambus/settings';
import { given, useDirectory } from '@streambus-testing/broker';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type RunningBroker, runBroker } from '../../src/broker/start.ts';

const host = '127.0.0.1';
const logger = createRecordingLogger();

const directory = useDirectory();

async function passwordFile(name: string, content: string, mode = 0o600): Promise<string> {
  const path = join(directory, name);
  await writeFile(path, content);
  await chmod(path, mode);
  return path;
}

function start(config: Partial<BrokerConfig>): Promise<RunningBroker> {
  const settings = makeBrokerConfig({
    storage: 'memory',
    adminListen: undefined,
    connectionFailedAuthenticationDelayMs: 1,
    listeners: [{ name: 'SASL_PLAINTEXT', host, port: 0 }],
    saslEnabledMechanisms: ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'],
    ...config,
  });
  return runBroker(settings, { logger });
}

const mechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;

describe('the first administrator', () => {
  let broker: RunningBroker | undefined;
  beforeAll(async () => {
    // As Notepad saves it.
    const adminPasswordFile = await passwordFile('notepad', '\uFEFFpäss wörd\r\n');
    broker = await start({ adminUser: 'admin', adminPasswordFile });
  });
  afterAll(() => broker?.close());

  async function topicsOf(
    mechanism: (typeof mechanisms)[number],
    username: string,
    password: string,
  ): Promise<readonly string[]> {
    const bootstrapBrokers = [given(broker).bootstrap];
    const admin = new Admin({
      clientId: 'login',
      bootstrapBrokers,
      retries: 0,
      sasl: { mechanism, username, password },
    });
    try {
      return await admin.listTopics();
    } finally {
      await admin.close();
    }
  }

  it.each(mechanisms)('authenticates with %s, and with the correct password only', async (mechanism) => {
    expect(await topicsOf(mechanism, 'admin', 'päss wörd')).toEqual([]);
    await expect(topicsOf(mechanism, 'admin', 'pass word')).rejects.toThrow();
    await expect(topicsOf(mechanism, 'nobody', 'päss wörd')).rejects.toThrow();
  });

  it('is named in the log, and no password is', () => {
    const users = logger.lines
      .filter(({ message }) => message.includes('authentication failed'))
      .map(({ fields }) => fields['user']);
    expect(new Set(users)).toEqual(new Set(['admin', 'nobody']));
    const log = inspect(logger.lines, { depth: null });
    for (const password of ['päss wörd', 'pass word']) {
      expect(log).not.toContain(password);
      expect(log).not.toContain(Buffer.from(password).toString('base64').slice(0, -2));
    }
  });
});

describe('a broker whose cluster has no users', () => {
  it.each([
    [
      'a missing file',
      () => Promise.resolve(join(directory, 'missing')),
      /^admin\.password\.file is .*missing, which cannot be read/,
    ],
    ['an empty file', () => passwordFile('empty', '\uFEFF\r\n'), /which is empty; allowed: a file with the password$/],
    [
      'a file that all can read',
      () => passwordFile('open', 'hunter2', 0o644),
      /which every user of this machine can read/,
    ],
    ['several lines', () => passwordFile('lines', 'hunter2\nhunter3'), /which has several lines/],
    [
      'no setting',
      () => Promise.resolve(undefined),
      /^admin\.user is admin, and the cluster has no users; allowed: admin\.password\.file/,
    ],
  ])('does not start with %s, and does not tell the password', async (_case, file, message) => {
    const error = await start({ adminUser: 'admin', adminPasswordFile: await file() }).then(
      (started) => started.close(),
      (thrown: Error) => thrown,
    );
    expect(error).toMatchObject({ message: expect.stringMatching(message) });
    expect(String(error)).not.toContain('hunter2');
  });
});
