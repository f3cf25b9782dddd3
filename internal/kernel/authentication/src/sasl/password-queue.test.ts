import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { type PasswordClient, PasswordQueue } from './password-queue.ts';

const clientOf = (host: string, signal = new AbortController().signal): PasswordClient => ({
  remoteAddress: { host },
  signal,
});

/** Checks that take 5 ms each. */
function bench() {
  const clock = createManualClock();
  const queue = new PasswordQueue(clock);
  const checked: string[] = [];
  const check = (name: string, client: PasswordClient, isCorrect = true): Promise<boolean> =>
    queue.run(client, async () => {
      checked.push(`${name} at ${clock.monotonicMs() - startedMs} ms`);
      const over = Promise.withResolvers<void>();
      clock.setTimer(5, () => over.resolve());
      await over.promise;
      return isCorrect;
    });
  const startedMs = clock.monotonicMs();
  return { clock, check, checked };
}

it('checks one password at a time, in turns between addresses', async () => {
  const { clock, check, checked } = bench();
  const results = ['a1', 'a2', 'a3', 'b1'].map((name) => check(name, clientOf(name.charAt(0))));
  await clock.advance(20);
  expect(await Promise.all(results)).toEqual([true, true, true, true]);
  expect(checked).toEqual(['a1 at 0 ms', 'a2 at 5 ms', 'b1 at 10 ms', 'a3 at 15 ms']);
});

it('rests after a wrong password for as long as its check took', async () => {
  const { clock, check, checked } = bench();
  const results = [check('wrong', clientOf('a'), false), check('right', clientOf('a'))];
  await clock.advance(15);
  expect(await Promise.all(results)).toEqual([false, true]);
  expect(checked).toEqual(['wrong at 0 ms', 'right at 10 ms']);
});

it('skips clients that have disconnected', async () => {
  const { clock, check, checked } = bench();
  const gone = new AbortController();
  const results = [check('a1', clientOf('a')), check('a2', clientOf('a', gone.signal)), check('a3', clientOf('a'))];
  gone.abort();
  await clock.advance(10);
  expect(await Promise.all(results)).toEqual([true, false, true]);
  expect(checked).toEqual(['a1 at 0 ms', 'a3 at 5 ms']);
});
