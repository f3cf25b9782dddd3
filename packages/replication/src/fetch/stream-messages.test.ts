import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  decodeFollowerMessage,
  decodeLeaderMessage,
  encodeFollowerMessage,
  encodeLeaderMessage,
  type FollowerMessage,
  type LeaderMessage,
} from './stream-messages.ts';

const page = readFileSync(join(import.meta.dirname, '../../../../docs/internals/formats/replication.md'), 'utf8');

/** The bytes of the page's lines that begin with `part`. */
function example(part: string): string {
  const lines = [...page.matchAll(new RegExp(`^${part} +((?:[0-9a-f]{2,}(?: |$))+)`, 'gm'))];
  return lines.map(([, hex = '']) => hex.replaceAll(' ', '')).join('');
}

const hex = (chunks: readonly Uint8Array[]): string => Buffer.concat(chunks).toString('hex');
const topicId = '00000000-0000-4000-8000-000000000001';

const followerMessage: FollowerMessage = {
  stream: 7,
  brokerEpoch: 12,
  completedBytes: 70,
  started: [
    { handle: 3, topicId, partition: 2, leaderEpoch: 5, fetchOffset: 100, lastFetchedEpoch: 4, logStartOffset: 0 },
  ],
  progress: [{ handle: 2, safeEndOffset: 9, logStartOffset: 1 }],
  stopped: [1],
};

const leaderMessage: LeaderMessage = {
  stream: 7,
  ended: [1],
  records: [{ handle: 3, highWatermark: 99, logStartOffset: 0, sizeBytes: 3, chunks: [Buffer.from('abc')] }],
};

it('the page has a message of each side', () => {
  expect(hex([encodeFollowerMessage(followerMessage)])).toBe(example('follower'));
  expect(hex(encodeLeaderMessage(leaderMessage))).toBe(example('leader'));
  expect(decodeFollowerMessage(Buffer.from(example('follower'), 'hex'))).toEqual(followerMessage);
  expect(decodeLeaderMessage(Buffer.from(example('leader'), 'hex'))).toEqual(leaderMessage);
});

it('offsets come back, -1 and 2^53-1 included', async () => {
  const offset = fc.oneof(fc.constantFrom(-1, 2 ** 32 - 1, 2 ** 32, Number.MAX_SAFE_INTEGER), fc.maxSafeNat());
  await fc.assert(
    fc.property(offset, offset, fc.constantFrom(-1, 0, 0x7fff_ffff), (one, other, epoch) => {
      const [started] = followerMessage.started;
      if (started === undefined) throw new Error('no partition');
      const message = {
        ...followerMessage,
        started: [{ ...started, fetchOffset: one, lastFetchedEpoch: epoch }],
        progress: [{ handle: 2 ** 32 - 1, safeEndOffset: one, logStartOffset: other }],
      };
      expect(decodeFollowerMessage(encodeFollowerMessage(message))).toEqual(message);
    }),
  );
});

it('a message that ends too early is refused', () => {
  const whole = { follower: example('follower'), leader: example('leader') };
  for (let length = 0; length < whole.follower.length / 2; length++) {
    expect(() => decodeFollowerMessage(Buffer.from(whole.follower, 'hex').subarray(0, length))).toThrow(RangeError);
  }
  for (let length = 0; length < whole.leader.length / 2; length++) {
    expect(() => decodeLeaderMessage(Buffer.from(whole.leader, 'hex').subarray(0, length))).toThrow(RangeError);
  }
});
