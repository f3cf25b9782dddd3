import { createManualClock } from '@streambus/runtime/testing';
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
