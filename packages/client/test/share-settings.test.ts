import { apis, errorCodes } from '@streambus/kafka';
import { expect, it, onTestFinished, vi } from 'vitest';
import { FakeCluster, topicId } from './support/fake-cluster.ts';
import { assignShares } from './support/share-group.ts';
import { startFake } from './support/start-fake.ts';

const healthy = { throttleTimeMs: 0, errorCode: 0 };
const group = { errorCode: 0, errorMessage: null, resourceType: 32, resourceName: 'workers' };
const reset = 'share.auto.offset.reset';
const isolation = 'share.isolation.level';
const defaults = { [reset]: 'latest', [isolation]: 'read_uncommitted' };
const wanted = { [reset]: 'earliest', [isolation]: 'read_committed' };

/** Starts a worker whose bootstrap broker has the wanted settings, and whose leader has none yet. */
async function startWorker() {
  const { clock, network, broker, cluster } = await startFake();
  const leader = new FakeCluster('orders', 1);
  await leader.listen(network, 9093);
  const settings: Record<'current' | 'leader', Record<string, string>> = { current: { ...wanted }, leader: {} };
  const describe = (own: Record<string, string>) => {
    const configs = Object.entries({ ...defaults, ...own }).map(([name, value]) => {
      return { name, value, configSource: name in own ? 8 : 5, readOnly: false, isSensitive: false, synonyms: [] };
    });
    return { ...healthy, results: [{ ...group, configs }] };
  };
  broker.override(apis.describeConfigs, () => describe(settings.current));
  leader.override(apis.describeConfigs, () => describe(settings.leader));
  const partitions = [{ errorCode: 0, partitionIndex: 0, leaderId: 2, replicaNodes: [2], isrNodes: [2] }];
  for (const each of [broker, leader]) {
    each.override(apis.metadata, () => ({
      ...healthy,
      controllerId: 1,
      brokers: [broker, leader].map(({ address }, index) => ({ nodeId: index + 1, ...address })),
      topics: [{ errorCode: 0, name: 'orders', topicId, partitions }],
    }));
  }
  assignShares(broker, [0]);
  leader.override(apis.shareFetch, () => 'drop');
  const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => emitWarning.mockRestore());
  const worker = cluster.work('orders', { group: 'workers' }, () => {});
  const fetchesWithin = async (ms: number): Promise<boolean> => {
    await clock.advance(ms);
    return leader.requests.some(({ api }) => api === apis.shareFetch.name);
  };
  return { clock, leader, settings, worker, emitWarning, fetchesWithin, close: () => clock.until(cluster.close()) };
}

it.each([reset, isolation])('does not fetch from a leader until it has %s', async (name) => {
  const { settings, worker, emitWarning, fetchesWithin, close } = await startWorker();
  settings.leader = { ...wanted };
  delete settings.leader[name];
  expect(await fetchesWithin(30_000)).toBe(false);
  expect(worker.status().lastError).toMatchObject({ message: expect.stringContaining(name) });
  expect(emitWarning).toHaveBeenCalledWith(expect.objectContaining({ message: expect.stringContaining(name) }));
  settings.leader = wanted;
  expect(await fetchesWithin(10_000)).toBe(true);
  await close();
});

it('follows a setting that an operator changes while it waits', async () => {
  const { settings, fetchesWithin, close } = await startWorker();
  expect(await fetchesWithin(1000)).toBe(false);
  settings.current = { ...wanted, [reset]: 'latest' };
  settings.leader = settings.current;
  expect(await fetchesWithin(15_000)).toBe(true);
  await close();
});

it('fetches from a leader that refuses to describe the group', async () => {
  const { leader, fetchesWithin, close } = await startWorker();
  const denied = { ...group, errorCode: errorCodes.GROUP_AUTHORIZATION_FAILED, configs: [] };
  leader.override(apis.describeConfigs, () => ({ ...healthy, results: [denied] }));
  expect(await fetchesWithin(1000)).toBe(true);
  await close();
});

it('closes while a leader does not respond with the settings', async () => {
  const { clock, leader, worker, fetchesWithin, close } = await startWorker();
  leader.override(apis.describeConfigs, () => {
    leader.hang();
    return { ...healthy, results: [] };
  });
  expect(await fetchesWithin(1000)).toBe(false);
  const closing = worker.close();
  await clock.advance(100);
  expect(worker.status().state).toBe('closed');
  await closing;
  await close();
});
