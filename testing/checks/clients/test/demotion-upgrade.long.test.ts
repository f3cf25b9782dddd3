import { mkdir, writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@streambus/client';
import {
  type BrokerProcess,
  buildRelease,
  makeTemporaryDirectory,
  ownBinary,
  runProgram,
  runStreambus,
  skipMissing,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { expect, it, type TestContext, vi } from 'vitest';
import { UpgradeLoad } from './support/upgrade-load.ts';

/** The first release that demotes brokers. */
const release = '9bc1b9cc5';
const polling = { timeout: 120_000, interval: 300 };

type Version = 'new' | 'previous';

/** In the mixed clusters, a broker of each version is the slow one. */
const steps = [
  { replaced: 1, slow: 2 },
  { replaced: 2, slow: 1 },
  { replaced: 3, slow: 3 },
] as const;

it.for([
  ['upgraded from', 'new'],
  ['rolled back to', 'previous'],
] as const)(
  'brokers are %s 0.4.0 one at a time, each during a demotion',
  { timeout: 900_000 },
  async ([, to], context) => {
    await using stack = new AsyncDisposableStack();
    const { cluster, load, replace, awaitBalance, awaitDemotion, move, reassign } = await start(stack, context, to);
    if (to === 'previous') for (const id of cluster.ids) await replace(id, 'new').then(awaitBalance);
    load.start();
    await load.progress();
    for (const { replaced, slow } of steps) {
      {
        await using starving = starve(cluster.of(slow));
        await awaitDemotion(slow);
        await load.progress();
        if (replaced === slow) await starving[Symbol.asyncDispose]();
        await replace(replaced, to);
      }
      await awaitBalance();
      await load.progress();
      // Brokers 1 and 3 have different versions until the last step.
      if (replaced === 1) for (const id of [1, 3]) await move(id, id === 1 ? 'drain' : 'demote');
      if (replaced === 2) for (const id of [1, 3]) await move(id, id === 1 ? 'demote' : 'drain');
      if (replaced === 2) await reassign();
    }
    await load.verify();
  },
);

async function start(stack: AsyncDisposableStack, context: TestContext, target: Version) {
  const previous = await buildRelease(release).catch((thrown: unknown) => skipMissing(context, thrown));
  const { path } = stack.use(await makeTemporaryDirectory());
  await mkdir(`${path}/bucket`);
  const versions = new Map<number, Version>();
  const cluster = stack.use(
    await startBrokerProcesses({
      dataDir: path,
      settings: [
        'remote.log.storage.system.enable=true',
        `backup.location=file:${path}/bucket`,
        'leader.imbalance.check.interval.seconds=1',
        // A finalized upgrade cannot be rolled back.
        `upgrade.auto.finalize=${target === 'new'}`,
        // A broker that exceeds this exits with 1, and the default is too short for a busy machine.
        'shutdown.timeout.ms=120000',
      ],
      binary: (id) => (versions.get(id) === 'new' ? undefined : previous),
    }),
  );
  const { admin } = stack.use(connect(cluster.bootstrap));
  const load = stack.use(new UpgradeLoad(cluster.bootstrap));
  await load.createTopics();

  const argumentsOf = (words: readonly string[]): string[] => ['cluster', ...words, '--bootstrap', cluster.bootstrap];
  const command = (...words: string[]): Promise<string> => runStreambus(argumentsOf(words));
  const partitions = async () => (await admin.topics()).flatMap((topic) => topic.partitions);
  const demoted = async (): Promise<number[]> => {
    const problems: { broker: number; kind: string }[] = JSON.parse(await command('status', '--json')).brokerProblems;
    return problems.filter(({ kind }) => kind === 'demoted' || kind === 'recovering').map(({ broker }) => broker);
  };

  const replace = async (id: number, to: Version): Promise<void> => {
    const broker = cluster.of(id);
    expect(await broker.stop(), broker.stderr().slice(-2000)).toBe(0);
    versions.set(id, to);
    await cluster.start(id);
  };

  /** Resumes demoted brokers, because each relapse doubles the time until they return. */
  const awaitBalance = async (): Promise<void> => {
    const unbalanced = async () => {
      // The demotion may have ended meanwhile.
      for (const id of await demoted())
        await runProgram(process.execPath, [ownBinary, ...argumentsOf(['resume', `${id}`])]);
      return (await partitions()).filter(
        ({ leader, replicas, inSync }) => leader !== replicas[0] || inSync.length < replicas.length,
      );
    };
    await expect.poll(unbalanced, polling).toEqual([]);
  };

  const awaitDemotion = async (id: number): Promise<void> => {
    await expect
      .poll(async () => (await partitions()).filter(({ inSync }) => inSync.includes(id)), polling)
      .toEqual([]);
    await expect.poll(demoted, polling).toEqual([id]);
  };

  /** Takes the leaderships from a broker, and gives them back. */
  const move = async (id: number, action: 'drain' | 'demote'): Promise<void> => {
    // On a busy machine, another broker may have been demoted meanwhile, which prevents this demotion.
    await vi.waitFor(() => awaitBalance().then(() => command(action, `${id}`)), polling);
    await expect.poll(async () => (await partitions()).filter(({ leader }) => leader === id), polling).toEqual([]);
    if (action === 'demote') await awaitDemotion(id);
    await load.progress();
    await command('resume', `${id}`);
    await awaitBalance();
  };

  /** Takes each partition of a topic from its leader, and gives it back. */
  const reassign = async (): Promise<void> => {
    const topic = 'payments';
    const before = (await admin.topics()).find(({ name }) => name === topic)?.partitions ?? [];
    expect(before).not.toEqual([]);
    for (const skipped of [1, 0]) {
      const moves = before.map(({ replicas }, partition) => ({ topic, partition, replicas: replicas.slice(skipped) }));
      await writeFile(`${path}/plan.json`, JSON.stringify({ version: 1, partitions: moves }));
      await command('reassign', '--plan', `${path}/plan.json`, '--wait');
      await load.progress();
    }
    await awaitBalance();
  };

  return { cluster, load, replace, awaitBalance, awaitDemotion, move, reassign };
}

/** Freezes a process for 400 of every 450 ms, until the result is disposed. */
function starve(broker: BrokerProcess): AsyncDisposable {
  let isOver = false;
  const repeat = async (): Promise<void> => {
    while (!isOver) {
      process.kill(broker.pid, 'SIGSTOP');
      await sleep(400);
      process.kill(broker.pid, 'SIGCONT');
      await sleep(50);
    }
  };
  const ended = repeat();
  return {
    [Symbol.asyncDispose]() {
      isOver = true;
      return ended;
    },
  };
}
