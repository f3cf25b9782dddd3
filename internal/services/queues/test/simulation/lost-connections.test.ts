import { delay } from '@streambus/runtime';
import { expect, it, vi } from 'vitest';
import { createWorld, lockMs, type World } from '../world.ts';
import { Brokers } from './brokers.ts';
import { WorkerProcess } from './worker-process.ts';

/** Starts an endless job in one worker, beside a second one. Times are virtual. */
async function startJob(world: World, isBehindProxy: boolean) {
  const { clock } = world;
  const brokers = new Brokers(world);
  const events: string[] = [];
  const spawn = async (name: string): Promise<WorkerProcess> => {
    const process = new WorkerProcess(name, world, brokers);
    process.isBehindProxy = isBehindProxy;
    process.work('queue.work', 1, async (_offset, { signal }) => {
      events.push(`${name} starts`);
      await delay(process.clock, 100 * lockMs, signal).catch(() => events.push(`${name} stops`));
    });
    await clock.advance(2000);
    return process;
  };
  await clock.until(world.add([{ value: '0' }]));
  const [first, second] = [await spawn('first'), await spawn('second')];
  const killAll = (): void => {
    for (const process of [first, second]) process.kill();
  };
  return { brokers, events, first, [Symbol.dispose]: killAll };
}

it.each([
  [12_000, ['first starts']],
  [2 * lockMs, ['first starts', 'first stops', 'second starts']],
])('a job does not run beside itself when the proxy of its worker is down for %i ms', async (downMs, expected) => {
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  await using world = await createWorld(1);
  using run = await startJob(world, true);
  run.first.isCutOff = true;
  run.first.resetConnections();
  await world.clock.advance(downMs);
  run.first.isCutOff = false;
  await world.clock.advance(2 * lockMs);
  expect(run.events).toEqual(expected);
  expect(warn.mock.calls.join()).toContain('no broker responds');
});

it.each([
  ['with a direct connection after five seconds', false, 5000],
  ['behind a proxy when its lease ends', true, lockMs],
])('the job of a killed worker returns %s', async (_name, isBehindProxy, withinMs) => {
  await using world = await createWorld(1);
  using run = await startJob(world, isBehindProxy);
  run.first.kill();
  await world.clock.advance(withinMs + 100);
  expect(run.events).toEqual(['first starts', 'second starts']);
});

it.each([false, true])('a restart of the broker interrupts no job (behind a proxy: %s)', async (isBehindProxy) => {
  await using world = await createWorld(1);
  using run = await startJob(world, isBehindProxy);
  run.brokers.stop(1);
  await world.clock.advance(15_000);
  run.brokers.start(1);
  run.brokers.elect(1);
  await world.clock.advance(2 * lockMs);
  expect(run.events).toEqual(['first starts']);
});
