import { connect } from '@streambus/client';
import { apiRoutes } from '@streambus/console';
import { type Logger, silentLogger } from '@streambus/runtime';
import { createTopic, fresh, useBroker } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { ResetRequest } from '../src/schemas/groups.ts';
import type { JobPage } from '../src/schemas/queues.ts';
import { callApi } from './console-client.ts';

const { queues, schedules, access, topics, groups } = apiRoutes;
const test = useBroker({
  config: {
    adminListen: { host: '127.0.0.1', port: 0 },
    authorizerClassName: 'StandardAuthorizer',
    superUsers: 'User:ANONYMOUS',
  },
});
const later = { delayMs: 3_600_000 };

function openQueue() {
  const cluster = connect(test.broker.bootstrap);
  onTestFinished(() => cluster.close());
  const queue = fresh('mails');
  return { queue, mails: cluster.queue<string>(queue, { attempts: 1 }) };
}

it('lists jobs page by page, and changes one or all', async () => {
  const { queue, mails } = openQueue();
  for (const id of ['a', 'b/%2F', 'c', 'd']) await mails.add(id.repeat(2000), { id, ...later });
  const names = { queue };
  const first = await callApi(test.broker, queues.jobs, { names, query: { state: 'delayed', limit: 3 } });
  expect(first.jobs.map(({ id, data }) => [id, data?.isCut])).toEqual([
    ['a', true],
    ['b/%2F', true],
    ['c', true],
  ]);
  const query = { state: 'delayed', after: first.next ?? '' } as const;
  expect(await callApi(test.broker, queues.jobs, { names, query })).toMatchObject({ jobs: [{ id: 'd' }], next: null });
  const whole = await callApi(test.broker, queues.job, { names: { queue, id: 'b/%2F' } });
  expect(whole).toMatchObject({ state: 'delayed', data: { isCut: false, size: 10_002 } });

  await callApi(test.broker, queues.cancel, { names: { queue, id: whole.ref } });
  await callApi(test.broker, queues.promote, { names: { queue, id: 'a' } });
  expect(await callApi(test.broker, queues.list, { query: { search: queue.toUpperCase() } })).toMatchObject({
    queues: [{ name: queue, status: { counts: { waiting: 1, delayed: 2 } } }],
  });
  expect(await callApi(test.broker, queues.promoteAll, { names })).toEqual({ jobs: 2 });
  expect(await callApi(test.broker, queues.clear, { names, query: { state: 'waiting' } })).toEqual({ jobs: 3 });
});

it('reports a change that did not happen', async () => {
  const { queue, mails } = openQueue();
  const release = Promise.withResolvers<void>();
  mails.work({ onError() {} }, ({ data }) =>
    data === 'slow' ? release.promise : Promise.reject(new Error('HTTP 503')),
  );
  const names = { queue, id: 'a' };
  await mails.add('fails', { id: 'a' });
  await expect.poll(() => mails.counts()).toMatchObject({ failed: 1 });
  await mails.add('slow', { id: 'a' });
  await expect.poll(() => mails.counts()).toMatchObject({ active: 1 });
  const failure = (call: Promise<unknown>) => expect(call).rejects;
  await failure(callApi(test.broker, queues.retry, { names })).toMatchObject({ status: 409, code: 'JOB_ID_TAKEN' });
  await failure(callApi(test.broker, queues.cancel, { names })).toMatchObject({ status: 409, code: 'JOB_ACTIVE' });
  await failure(callApi(test.broker, queues.promote, { names })).toMatchObject({ status: 404 });
  release.resolve();
  await callApi(test.broker, queues.deleteFailed, { names });
  await failure(callApi(test.broker, queues.describe, { names: { queue: 'missing' } })).toMatchObject({ status: 404 });
  const topic = fresh('plain');
  await createTopic(test.client, topic, 1);
  await failure(callApi(test.broker, queues.describe, { names: { queue: topic } })).toThrow('is not a queue');
});

it('lists the failed jobs of all partitions newest first, and finds text in their ids, data and errors', async () => {
  await using cluster = connect(test.broker.bootstrap);
  const names = { queue: fresh('mails') };
  const mails = cluster.queue<string>(names.queue, { attempts: 1, partitions: 3 });
  await Promise.all(Array.from({ length: 30 }, (_, index) => mails.add(`to ${index}.`, { id: `mail-${index}` })));
  await mails.add('fine');
  expect(await callApi(test.broker, queues.describe, { names })).toMatchObject({ completed: 0, workers: [] });
  mails.work({ concurrency: 5, onError() {} }, ({ data }) => {
    if (data !== 'fine') throw new Error(data === 'to 7.' ? 'Mailbox full' : 'HTTP 503');
  });
  await expect
    .poll(() => callApi(test.broker, queues.describe, { names }))
    .toMatchObject({ counts: { failed: 30 }, completed: 1, workers: [{ host: '127.0.0.1' }] });
  async function find(search: string) {
    const jobs = [];
    for (let after: string | null | undefined; after !== null;) {
      const query = { state: 'failed', search, limit: 4, ...(after && { after }) } as const;
      const page: JobPage = await callApi(test.broker, queues.jobs, { names, query });
      jobs.push(...page.jobs);
      after = page.next;
    }
    return jobs;
  }
  const all = await find('');
  expect(all).toHaveLength(30);
  expect(new Set(all.map(({ id }) => id)).size).toBe(30);
  expect(all).toEqual(all.toSorted((one, other) => (other.failedMs ?? 0) - (one.failedMs ?? 0)));
  expect(await find('http')).toEqual(all.filter(({ id }) => id !== 'mail-7'));
  for (const text of ['MAILBOX', 'to 7.', 'mail-7']) expect(await find(text)).toMatchObject([{ id: 'mail-7' }]);
});

it('lists failed jobs in either order, and logs one upgrade notice if a request names none', async () => {
  vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  const lines: string[] = [];
  const logger: Logger = {
    ...silentLogger,
    warn: (...line: unknown[]) => void lines.push(String(line[1])),
    child: () => logger,
  };
  await using broker = await startBroker({ adminPort: 0, logger });
  await using cluster = connect(broker.bootstrap);
  const mails = cluster.queue<string>('mails', { attempts: 1, partitions: 1 });
  for (const id of ['a', 'b', 'c']) await mails.add('', { id });
  mails.work({ onError() {} }, () => Promise.reject(new Error('no address')));
  const list = async (more: { readonly order?: 'log' | 'newest'; readonly search?: string }) => {
    const page = await callApi(broker, queues.jobs, { names: { queue: 'mails' }, query: { state: 'failed', ...more } });
    return page.jobs.map(({ id }) => id).join();
  };
  const warnings = () => lines.filter((line) => line.includes('order=log'));
  await expect.poll(() => list({ order: 'log' })).toBe('a,b,c');
  expect(await list({ order: 'newest' })).toBe('c,b,a');
  expect(warnings()).toEqual([]);
  expect([await list({}), await list({})]).toEqual(['c,b,a', 'c,b,a']);
  expect(warnings()).toHaveLength(1);
  await expect(list({ order: 'log', search: 'a' })).rejects.toMatchObject({ status: 400 });
});

it("marks a queue's topic and group, which has no lag and cannot be reset", async () => {
  const { broker } = test;
  const { queue, mails } = openQueue();
  await createTopic(test.client, `${queue}-plain`, 1);
  await mails.add('done');
  mails.work(() => {});
  await expect.poll(() => callApi(broker, queues.describe, { names: { queue } })).toMatchObject({ completed: 1 });
  const query = { search: queue };
  const marked = { topics: [{ isQueue: true }, { isQueue: false }] };
  expect(await callApi(broker, topics.list, { query })).toMatchObject(marked);
  expect(await callApi(broker, topics.listFigures, { query })).toMatchObject(marked);
  expect(await callApi(broker, groups.list, { query })).toMatchObject({ groups: [{ isQueue: true, lag: null }] });
  const names = { group: queue };
  expect(await callApi(broker, groups.describe, { names })).toMatchObject({ isQueue: true, lag: null, topics: [] });
  const body = { to: { kind: 'beginning' }, topics: [queue], preview: true } satisfies ResetRequest;
  await expect(callApi(broker, groups.reset, { names, body })).rejects.toThrow('is a job queue');
});

it('lists, pauses and deletes schedules', async () => {
  const { queue, mails } = openQueue();
  await mails.schedule('digest', { cron: '0 3 1 1 *' }, 'all');
  const list = async () => (await callApi(test.broker, schedules.list, { query: { topic: queue } })).schedules;
  const names = { schedule: `${queue}/digest` };
  expect(await list()).toMatchObject([{ name: names.schedule, value: { text: '"all"' }, nextMs: expect.any(Number) }]);
  await callApi(test.broker, schedules.change, { names, body: { isPaused: true } });
  expect(await list()).toMatchObject([{ isPaused: true, nextMs: null }]);
  await callApi(test.broker, schedules.delete, { names });
  await expect(callApi(test.broker, schedules.delete, { names })).rejects.toMatchObject({ status: 404 });
});

it('lets a user with Describe count jobs, and nothing more', async () => {
  const { broker } = test;
  await using cluster = connect(broker.bootstrap);
  await cluster.queue('mails').add('secret', { id: 'a' });
  await cluster.queue('mails').schedule('digest', { cron: '0 3 1 1 *' }, 'secret', { key: 'secret' });
  await cluster.queue('hidden').add('secret');
  await callApi(broker, access.setPassword, { names: { user: 'ann' }, body: { password: 'a long password' } });
  const body = { principal: 'User:ann', resourceType: 'topic', resourceName: 'mails', operation: 'describe' } as const;
  await callApi(broker, access.addRule, { body });
  const headers = { authorization: `Basic ${btoa('ann:a long password')}` };
  expect(await callApi(broker, queues.list, { headers })).toMatchObject({
    queues: [{ name: 'mails', status: { counts: { waiting: 1 } } }],
  });
  expect(await callApi(broker, schedules.list, { headers })).toMatchObject({ schedules: [{ value: null }] });
  expect(await callApi(broker, schedules.list, { headers, query: { topic: 'mails' } })).toMatchObject({
    schedules: [{ value: null, jobOptions: null }],
  });
  const call = { headers, names: { queue: 'mails', id: 'a', schedule: 'mails/digest' } };
  const denied = (permission: string): string => `User:ann lacks the permission ${permission}`;
  await expect(callApi(broker, queues.job, call)).rejects.toThrow(denied('Read'));
  for (const route of [queues.keys, queues.holds])
    await expect(callApi(broker, route, call)).rejects.toThrow(denied('Read'));
  expect(await callApi(broker, queues.counts, call)).toMatchObject({ waiting: 1 });
  await expect(callApi(broker, queues.counts, { ...call, query: { key: 'a' } })).rejects.toThrow(denied('Read'));
  await expect(callApi(broker, queues.abort, call)).rejects.toThrow(denied('Write'));
  const ofKey = { ...call, query: { state: 'waiting', key: 'a' } } as const;
  await expect(callApi(broker, queues.jobs, ofKey)).rejects.toThrow(denied('Read'));
  await expect(callApi(broker, queues.clear, ofKey)).rejects.toThrow(denied('Delete'));
  const completed = { ...call, query: { state: 'completed' } } as const;
  await expect(callApi(broker, queues.jobs, completed)).rejects.toThrow(denied('Read'));
  await expect(callApi(broker, queues.clear, completed)).rejects.toThrow(denied('Delete'));
  await expect(callApi(broker, queues.retryMatching, { ...call, body: { search: 'a' } })).rejects.toThrow(
    denied('Write and Read'),
  );
  await expect(callApi(broker, queues.cancel, call)).rejects.toThrow(denied('Write'));
  await expect(callApi(broker, schedules.run, call)).rejects.toThrow(denied('Write'));
  await expect(callApi(broker, queues.clear, { ...call, query: { state: 'waiting' } })).rejects.toThrow(
    denied('Delete'),
  );
  await expect(callApi(broker, queues.change, { ...call, body: { isPaused: true } })).rejects.toThrow(
    denied('AlterConfigs'),
  );
});

it('names Describe to a user who may only change the settings of a queue', async () => {
  const { broker } = test;
  const { queue, mails } = openQueue();
  await mails.counts();
  await callApi(broker, access.setPassword, { names: { user: 'ops' }, body: { password: 'a long password' } });
  const rule = {
    principal: 'User:ops',
    resourceType: 'topic',
    resourceName: queue,
    operation: 'alterConfigs',
  } as const;
  await callApi(broker, access.addRule, { body: rule });
  const headers = { authorization: `Basic ${btoa('ops:a long password')}` };
  await expect(callApi(broker, queues.change, { headers, names: { queue }, body: { isPaused: true } })).rejects.toThrow(
    'lacks the permission Describe',
  );
});
