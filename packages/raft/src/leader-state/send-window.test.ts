import { firstSeed } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { logIndex } from '../types/identifiers.ts';
import { SendWindow } from './send-window.ts';

const limits = { maxInflightMessages: 4, maxInflightBytes: 100 };

describe('a send window', () => {
  it('takes the append that crosses the byte limit, and none after it', () => {
    const window = new SendWindow(limits);
    window.recordSent(logIndex(1), 99);
    window.recordSent(logIndex(2), 500);
    expect(() => window.recordSent(logIndex(3), 1)).toThrow('full window');
  });

  it('takes appends only in the order of the log', () => {
    const window = new SendWindow(limits);
    window.recordSent(logIndex(2), 1);
    expect(() => window.recordSent(logIndex(2), 1)).toThrow('in the order of the log');
  });

  it(`behaves like a plain array, with seed ${firstSeed}`, () => {
    const random = createSeededRandom(firstSeed);
    const window = new SendWindow(limits);
    let model: { index: number; bytes: number }[] = [];
    let last = 0;
    for (let step = 0; step < 2000; step += 1) {
      if (window.isFull || random.below(3) === 0) {
        const acknowledged = Math.max(0, last - random.below(8));
        window.acknowledge(logIndex(acknowledged));
        model = model.filter(({ index }) => index > acknowledged);
      } else {
        last += 1 + random.below(3);
        const bytes = random.below(60);
        window.recordSent(logIndex(last), bytes);
        model.push({ index: last, bytes });
      }
      const bytes = model.reduce((sum, sent) => sum + sent.bytes, 0);
      const isFull = model.length >= 4 || bytes >= 100;
      expect([window.messages, window.bytes, window.isFull]).toEqual([model.length, bytes, isFull]);
    }
  });
});
