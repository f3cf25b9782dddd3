import { firstSeed } from '@streambus/runtime/seeds';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { Acknowledgements } from './acknowledgements.ts';

function setUp() {
  const clock = createManualClock();
  const acknowledgements = new Acknowledgements(clock, () => new Error('timeout'));
  const results: string[] = [];
  const wait = (name: string, endOffset: number, timeoutMs = Number.POSITIVE_INFINITY): void =>
    acknowledgements.wait(endOffset, timeoutMs, {
      resolve: () => results.push(name),
      reject: ({ message }) => results.push(`${name} ${message}`),
    });
  return { clock, acknowledgements, results, wait };
}

describe('waits for the high watermark', () => {
  it('end in the order of their offsets, then of their age', () => {
    const { acknowledgements, results, wait } = setUp();
    wait('b', 5);
    wait('d', 9);
    wait('a', 2);
    wait('c', 5);
    acknowledgements.resolveUpTo(8);
    expect(results).toEqual(['a', 'b', 'c']);
    acknowledgements.resolveUpTo(9);
    wait('e', 10);
    acknowledgements.resolveUpTo(10);
    expect(results).toEqual(['a', 'b', 'c', 'd', 'e']);
  });

  it('continue when others time out or lose their records', async () => {
    const { clock, acknowledgements, results, wait } = setUp();
    wait('a', 1);
    wait('b', 2, 10);
    wait('c', 3, 1000);
    wait('d', 4);
    await clock.advance(10);
    acknowledgements.rejectAbove(3, new Error('lost'));
    wait('e', 4);
    expect(acknowledgements.count).toBe(3);
    acknowledgements.resolveUpTo(4);
    await clock.advance(1000);
    expect(results).toEqual(['b timeout', 'd lost', 'a', 'c', 'e']);
  });
});

it('waits end as in a sorted array, and share a timer that ends with the last of them', async () => {
  const seed = firstSeed;
  const random = createSeededRandom(seed);
  const { clock, acknowledgements, results, wait } = setUp();
  let model: { name: string; endOffset: number; deadlineMs: number }[] = [];
  const expectEnded = (suffix: string, isOver: (waiter: (typeof model)[number]) => boolean): void => {
    const ended = model.filter(isOver).sort((one, other) => one.endOffset - other.endOffset);
    model = model.filter((waiter) => !isOver(waiter));
    expect(results.splice(0), `seed ${seed}`).toEqual(ended.map(({ name }) => name + suffix));
    expect(clock.pendingTimers, `seed ${seed}`).toBeLessThanOrEqual(Math.min(model.length, 1));
  };
  for (let step = 0; step < 400; step++) {
    const [choice, offset] = [random.below(14), 1 + random.below(5)];
    if (choice < 6) {
      const timeoutMs = choice || Number.POSITIVE_INFINITY;
      wait(`${step}`, offset, timeoutMs);
      model.push({ name: `${step}`, endOffset: offset, deadlineMs: clock.monotonicMs() + timeoutMs });
    } else if (choice === 6) {
      acknowledgements.resolveUpTo(offset);
      expectEnded('', ({ endOffset }) => endOffset <= offset);
    } else if (choice === 7) {
      acknowledgements.rejectAbove(offset, new Error('lost'));
      expectEnded(' lost', ({ endOffset }) => endOffset > offset);
    } else if (choice === 8) {
      acknowledgements.rejectAll(() => new Error('closed'));
      expectEnded(' closed', () => true);
    } else {
      await clock.advance(1);
      expectEnded(' timeout', ({ deadlineMs }) => deadlineMs <= clock.monotonicMs());
    }
  }
});
