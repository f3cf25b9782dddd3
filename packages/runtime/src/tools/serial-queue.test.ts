import { expect, it } from 'vitest';
import { SerialQueue } from './serial-queue.ts';

it('runs one task at a time in order, also after one that fails', async () => {
  const queue = new SerialQueue();
  const events: string[] = [];
  const task =
    (name: string, fails = false) =>
    async (): Promise<string> => {
      events.push(`${name} starts`);
      await Promise.resolve();
      events.push(`${name} ends`);
      if (fails) throw new Error(name);
      return name;
    };
  const results = [queue.run(task('a')), queue.run(task('b', true)), queue.run(() => 'c')];
  await queue.idle();
  expect(events).toEqual(['a starts', 'a ends', 'b starts', 'b ends']);
  expect(await Promise.allSettled(results)).toMatchObject([
    { value: 'a' },
    { reason: { message: 'b' } },
    { value: 'c' },
  ]);
});

it('shares a task between the calls that come before it starts', async () => {
  const queue = new SerialQueue();
  const [started, finish] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  let runs = 0;
  const task = async (): Promise<void> => {
    runs++;
    started.resolve();
    await finish.promise;
  };
  const calls = [queue.runShared(task), queue.runShared(task)];
  await started.promise;
  calls.push(queue.runShared(task), queue.runShared(task));
  expect(runs).toBe(1);
  finish.resolve();
  await Promise.all(calls);
  expect(runs).toBe(2);
});
