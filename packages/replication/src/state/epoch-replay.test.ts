import { describe, expect, it } from 'vitest';
import { EpochReplay, type RememberedEpoch, sentEpoch, withoutImpossible } from './epoch-replay.ts';
import { type EpochStart, LeaderEpochs } from './leader-epochs.ts';

interface Stored {
  readonly before?: readonly EpochStart[];
  readonly remembered?: RememberedEpoch;
}

/** What becomes of batches of one record each that say to be of these epochs, as text: each epoch and where it starts. */
function replay(said: readonly number[], { before = [], remembered }: Stored = {}): string {
  const epochs = new EpochReplay(before, remembered);
  const from = before.length > 0 ? 10 : 0;
  for (const [at, epoch] of said.entries()) epochs.add(epoch, from + at);
  return epochs
    .finish()
    .starts.map(({ epoch, startOffset }) => `${epoch}@${startOffset}`)
    .join(' ');
}

describe('leader epochs of stored batches', () => {
  it('are taken as they are where they never go back', () => {
    expect(replay([0, 0, 3, 3, 9])).toBe('0@0 3@2 9@4');
    expect(replay([])).toBe('');
    expect(replay([4, 5], { before: [{ epoch: 4, startOffset: 0 }] })).toBe('4@0 5@11');
  });

  it('are taken as they are where another one is possible too', () => {
    const remembered = { epoch: 7, startOffset: 2, endOffset: 3 };
    expect(replay([2, 3, 7], { remembered })).toBe('2@0 3@1 7@2');
  });

  it.each(Array.from({ length: 32 }, (_, bit) => bit))('are right where bit %i of any other has changed', (bit) => {
    const said = [2, 2, 2, 7, 7, 7];
    const remembered = { epoch: 7, startOffset: 3, endOffset: 6 };
    for (const at of [0, 1, 3, 4, 5]) {
      const damaged = said.map((epoch, other) => (other === at ? epoch ^ (1 << bit) : epoch));
      const found = replay(damaged, { before: [{ epoch: 2, startOffset: 0 }], remembered: shifted(remembered) });
      expect([at, found]).toEqual([at, '2@0 7@13']);
    }
  });

  it('are overruled by those around them where nothing is remembered', () => {
    expect(replay([1, 1, 512, 1, 1])).toBe('1@0');
    expect(replay([3, 3, 1, 3])).toBe('3@0');
    expect(replay([0, 512, 1])).toBe('0@0 1@2');
    expect(replay([5, 5, 5 - 2 ** 31])).toBe('5@0');
  });

  it('without a bit that no leader so far can have had', () => {
    const epochs = new LeaderEpochs([
      { epoch: 1, startOffset: 0 },
      { epoch: 2 + 2 ** 16, startOffset: 5 },
    ]);
    expect(withoutImpossible(epochs, 3)?.starts).toEqual([
      { epoch: 1, startOffset: 0 },
      { epoch: 2, startOffset: 5 },
    ]);
    expect(withoutImpossible(new LeaderEpochs([{ epoch: 65_536, startOffset: 0 }]), 1)?.latest).toBe(0);
    expect(withoutImpossible(new LeaderEpochs([{ epoch: 4, startOffset: 0 }]), 3)).toBeUndefined();
  });
});

describe('contradicting epochs', () => {
  it.each<[number[], Stored, string]>([
    [[5, 1, 1], {}, '1@0'],
    [[5, 5, 1], {}, '5@0'],
    [[5, 1], {}, '1@0'],
    [[5, 1, 3], {}, '1@0 3@2'],
    [[5, 1, 6], {}, '1@0 6@2'],
    [[1, 2, 19, 4, 4], {}, '1@0 2@1 3@2 4@3'],
    [[3, 3, 7, 7, 7, 3, 3], {}, '3@0 7@2'],
    [[3, 3, 1, 3, 3, 2, 2], {}, '3@0'],
    [[6, 6, 1], {}, '6@0 9@2'],
    [[4, 4, 3, 9], {}, '4@0 7@2 9@3'],
    [[5 - 2 ** 31], {}, '5@0'],
    [[0, 0], { before: [{ epoch: 1, startOffset: 0 }] }, '1@0'],
    [[1, 9, 9, 9], { remembered: { epoch: 3, startOffset: 1, endOffset: 3 } }, '1@0 3@1 9@3'],
    [[7, 7, 7, 3, 3], { remembered: { epoch: 3, startOffset: 4, endOffset: 5 } }, '3@0'],
    [[7, 7, 3], { remembered: { epoch: 3, startOffset: 2, endOffset: 3 } }, '3@0'],
  ])('%j with %j become %s', (said, stored, expected) => {
    expect(replay(said, stored)).toBe(expected);
  });

  it.each([
    [0, 0],
    [1005, 1005],
    [1006, 2],
    [2048 + 2, 2],
    [2048 + 3, 3],
    [2048 + 5, 5],
    [2048 + 6, 2],
    [2048 + 1, 2],
    [4 - 2 ** 31, 4],
  ])('from a leader in epoch 5, after epoch 2: %i becomes %i', (said, expected) => {
    expect(sentEpoch(said, 2, 5)).toBe(expected);
  });

  it('do not change a valid epoch after thousands of certain batches', () => {
    const remembered = { epoch: 3, startOffset: 1, endOffset: 8193 };
    expect(replay([7, ...new Array<number>(8192).fill(3), 4], { remembered })).toBe('3@0 4@8193');
  });

  it("keep the leader's own epoch, and are never corrected to a negative one", () => {
    const starts = [
      { epoch: 3, startOffset: 0 },
      { epoch: 5000, startOffset: 1 },
    ];
    expect(withoutImpossible(new LeaderEpochs(starts), 3)?.starts).toEqual(starts.slice(0, 1));
    expect([withoutImpossible(new LeaderEpochs(), 3), sentEpoch(5000, -1, 3)]).toEqual([undefined, 0]);
  });
});

function shifted({ epoch, startOffset, endOffset }: RememberedEpoch): RememberedEpoch {
  return { epoch, startOffset: startOffset + 10, endOffset: endOffset + 10 };
}
