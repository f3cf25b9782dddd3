import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { silentLogger } from '@streambus/runtime';
import { makeBrokerConfig } from '@streambus/settings';
import { runCommand } from '@streambus-testing/broker';
import { expect, it, vi } from 'vitest';
import { runBroker } from '../src/broker/start.ts';
import { makeDirectory } from './cli-process.ts';
import { ask, hostOf, numbersIn, produceNumbers } from './machine-processes.ts';
import { waitOptions } from './wait-options.ts';

const ids = [1, 2, 3];
const addressOf = (id: number) => ({ host: hostOf(id), port: 9093 });

it('after a restore of all volumes, the advice of the error brings the cluster and its records back', async () => {
  using directory = makeDirectory();
  await using brokers = new AsyncDisposableStack();
  const volumeOf = (id: number) => join(directory.path, `data-${id}`);
  const snapshotOf = (id: number) => join(directory.path, `snapshot-${id}`);
  const peers = ids.map((id) => ({ id, address: addressOf(id) }));
  const start = async (nodeId: number, through?: number, signal?: AbortSignal) => {
    const members = through === undefined ? { peers } : { peerListen: addressOf(nodeId), join: addressOf(through) };
    const listeners = { kafkaListen: { host: hostOf(nodeId), port: 9092 }, adminListen: undefined };
    const config = makeBrokerConfig({
      nodeId,
      ...members,
      ...listeners,
      dataDir: volumeOf(nodeId),
      shutdownTimeoutMs: 2000,
    });
    return brokers.use(await runBroker(config, { logger: silentLogger, ...(signal && { signal }) }));
  };
  const restore = (id: number): void => {
    rmSync(volumeOf(id), { recursive: true });
    cpSync(snapshotOf(id), volumeOf(id), { recursive: true });
  };

  const original = await Promise.all(ids.map((id) => start(id)));
  const bootstrap = original[0]?.bootstrap ?? '';
  const marksIn = (path: string) => readFileSync(join(path, 'raft/peers-marks'), 'utf8');
  let topics = 0;
  for (const id of ids) {
    await ask(bootstrap, 'topics', 'create', `before-${id}`, '--partitions', '1', '--replicas', '3');
    await produceNumbers(bootstrap, `before-${id}`, 0, 10);
    // A broker recognizes an older snapshot by a mark that it lacks, and only a busy broker adds marks.
    await vi.waitFor(
      async () => {
        await ask(bootstrap, 'topics', 'create', `other-${topics++}`, '--partitions', '1', '--replicas', '3');
        const known = marksIn(volumeOf(id));
        for (const earlier of ids.slice(0, id - 1)) {
          const [, mark = ''] = new RegExp(`"${earlier}":("[^"]+")`).exec(known) ?? [];
          expect(marksIn(snapshotOf(earlier))).not.toContain(mark);
        }
      },
      { ...waitOptions, interval: 500 },
    );
    // The brokers run in this process, so they start no write meanwhile. One that has begun may rename a file.
    await vi.waitFor(() => {
      rmSync(snapshotOf(id), { recursive: true, force: true });
      cpSync(volumeOf(id), snapshotOf(id), { recursive: true });
    }, waitOptions);
  }
  await Promise.all(original.map((broker) => broker.close()));

  for (const id of ids) restore(id);
  const stop = new AbortController();
  const waiting = start(3, undefined, stop.signal).catch(() => {});
  for (const id of [1, 2]) {
    const refusal = await start(id).then(
      () => expect.unreachable('it has started'),
      (error: Error) => error,
    );
    expect(refusal).toMatchObject({ code: 'BROKER_METADATA_LOST' });
    expect(refusal.message).toMatch(
      /from snapshots, keep their .*"streambus cluster recover --data-dir DIR" on the newest/,
    );
    expect(refusal.message).not.toContain('forceNewCluster');
  }
  stop.abort();
  await waiting;

  const recover = (id: number, ...args: string[]) =>
    runCommand(['cluster', 'recover', '--data-dir', volumeOf(id), ...args]);
  const positions = [];
  for (const id of ids) {
    restore(id);
    const [, term, index] = /metadata: term (\d+), index (\d+)/.exec((await recover(id)).stdout) ?? [];
    positions.push({ id, term: Number(term), index: Number(index) });
  }
  expect(positions.toSorted((one, other) => other.term - one.term || other.index - one.index)[0]?.id).toBe(3);
  expect(await recover(3, '--accept-loss')).toMatchObject({ code: 0 });
  const newest = await start(3);
  for (const id of [1, 2]) rmSync(volumeOf(id), { recursive: true });
  const [first] = await Promise.all([start(1, 3), start(2, 3)]);
  await ask(newest.bootstrap, 'cluster', 'reassign', '--replicas', '3', '--wait');
  await vi.waitFor(async () => {
    const status = await ask<{ brokers: { metadata: string }[] }>(first.bootstrap, 'cluster', 'status');
    expect(status.brokers.map(({ metadata }) => metadata).toSorted()).toEqual(['leader', 'voter', 'voter']);
  }, waitOptions);
  await newest.close();
  for (const id of ids) {
    await produceNumbers(first.bootstrap, `before-${id}`, 10, 5);
    expect(await numbersIn(first.bootstrap, `before-${id}`)).toHaveLength(15);
  }
});
