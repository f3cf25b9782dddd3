import { firstSeed } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { emptyConfState } from '../types/conf-state.ts';
import { type Entry, EntryType, emptyBytes, entryBytes, limitEntries } from '../types/entry.ts';
import { logIndex as at, noLimit, term } from '../types/identifiers.ts';
import type { Snapshot } from '../types/snapshot.ts';
import { ApplyFeed } from './apply-feed.ts';
import { LogWindow } from './log-window.ts';
import { MemoryStorage } from './memory-storage.ts';

function entriesFrom(first: number, terms: readonly number[]): Entry[] {
  const data = new Uint8Array(10);
  return terms.map((of, offset) => ({ term: term(of), index: at(first + offset), type: EntryType.normal, data }));
}

function snapshotAt(index: number, of: number): Snapshot {
  return { data: emptyBytes, metadata: { index: at(index), term: term(of), confState: emptyConfState } };
}

function logOf(stored: readonly number[], unconfirmed: readonly number[] = []) {
  const storage = new MemoryStorage();
  storage.append(entriesFrom(1, stored));
  const log = new LogWindow(storage);
  log.append(entriesFrom(stored.length + 1, unconfirmed));
  return { storage, log };
}

const termsOf = (entries: readonly Entry[]): number[] => entries.map((entry) => entry.term);
const indexesOf = (entries: readonly Entry[] = []): number[] => entries.map((entry) => entry.index);

describe('a log window', () => {
  it.each([
    { name: 'extends the log', first: 5, terms: [2, 3], result: [1, 1, 2, 2, 2, 3], toStore: [4, 5, 6] },
    { name: 'skips what it has', first: 3, terms: [2, 2, 2], result: [1, 1, 2, 2, 2], toStore: [4, 5] },
    { name: 'keeps the rest after a late append', first: 2, terms: [1], result: [1, 1, 2, 2], toStore: [4] },
    { name: 'replaces an unconfirmed entry', first: 4, terms: [3], result: [1, 1, 2, 3], toStore: [4] },
    { name: 'replaces stored entries', first: 1, terms: [1, 3], result: [1, 3], toStore: [2] },
  ])('$name', ({ first, terms, result, toStore }) => {
    const { log } = logOf([1, 1, 2], [2]);
    log.merge(entriesFrom(first, terms));
    expect(termsOf(log.page(at(1), log.lastIndex, noLimit))).toEqual(result);
    expect(indexesOf(log.offerEntries())).toEqual(toStore);
  });

  it('never replaces a committed entry, leaves a gap, or commits beyond its end', () => {
    const { log } = logOf([1, 1, 2]);
    log.raiseCommit(at(2));
    expect(() => log.merge(entriesFrom(2, [3]))).toThrow('entry 2 of term 3 would replace a committed one');
    expect(() => log.replaceWith(snapshotAt(2, 3))).toThrow('would replace committed entries');
    expect(() => log.merge(entriesFrom(5, [2]))).toThrow('entry 5 would leave a gap after 3');
    expect(() => log.raiseCommit(at(4))).toThrow('was lost');
    log.raiseCommit(at(1));
    expect(log.commit).toBe(2);
  });

  it('confirms nothing for a receipt of replaced entries, and leaves the arrays that it returned unchanged', () => {
    const { log } = logOf([1], [1, 1]);
    const returned = [log.offerEntries(), log.page(at(2), at(3), noLimit)];
    log.merge(entriesFrom(3, [2, 2]));
    log.confirmEntries(at(3), term(1));
    expect(log.durable).toBe(1);
    for (const entries of returned) expect(entries).toEqual(entriesFrom(2, [1, 1]));
    expect(log.offerEntries()).toEqual(entriesFrom(3, [2, 2]));
  });

  it('offers each entry once, and keeps those that a late or partial receipt does not cover', () => {
    const { storage, log } = logOf([1], [1, 1]);
    storage.append(log.offerEntries());
    log.append(entriesFrom(4, [2]));
    for (const index of [2, 1]) log.confirmEntries(at(index), term(1));
    expect([log.durable, log.hasUnoffered, indexesOf(log.offerEntries()), log.hasUnoffered]).toEqual([
      2,
      true,
      [4],
      false,
    ]);
    log.replaceWith(snapshotAt(3, 3));
    log.offerSnapshot();
    log.append(entriesFrom(4, [3]));
    expect([log.offerEntries(), log.hasUnoffered]).toEqual([entriesFrom(4, [3]), false]);
  });

  it('does not change the array of an append, which may be delivered again', () => {
    const { log } = logOf([1]);
    const entries = entriesFrom(2, [1]);
    log.merge(entries);
    log.merge(entriesFrom(3, [1]));
    expect(indexesOf(entries)).toEqual([2]);
  });

  it.each([1, 40, noLimit])(
    'finds the membership changes of both formats in every range, with pages of %i bytes',
    (pageBytes) => {
      const { log } = logOf([]);
      const types = [EntryType.confChange, EntryType.normal, EntryType.confChangeV2, EntryType.confChange];
      log.append(
        types.map((type, offset) => ({ type, index: at(1 + offset), term: term(1), data: new Uint8Array(10) })),
      );
      for (const from of [1, 2, 3, 4, 5]) {
        for (const to of [1, 2, 3, 4]) {
          expect(indexesOf(log.changesIn(at(from), at(to), pageBytes))).toEqual(
            [1, 3, 4].filter((index) => index >= from && index <= to),
          );
        }
      }
    },
  );

  it('returns exactly the requested range, on both sides of the durable index', () => {
    const { log } = logOf([1, 1], [1, 1, 1]);
    const all = [1, 2, 3, 4, 5];
    for (const from of all) {
      for (const to of all.slice(from - 1))
        expect(indexesOf(log.page(at(from), at(to), noLimit))).toEqual(all.slice(from - 1, to));
    }
  });

  it('does not offer entries that are confirmed', () => {
    const { log } = logOf([1], [1, 1, 1]);
    expect(log.hasUnoffered).toBe(true);
    log.confirmEntries(at(2), term(1));
    expect(indexesOf(log.offerEntries())).toEqual([3, 4]);
  });

  it('finds the bounds of the worked example for conflict hints', () => {
    const leader = logOf([1, 1, 3, 3, 3, 3, 5, 5, 5]).log;
    const follower = logOf([1, 1, 2, 2, 4, 4, 4]).log;
    expect(follower.matchBound(at(7), term(5))).toEqual({ index: 7, term: 4 });
    expect(leader.matchBound(at(7), term(4))).toEqual({ index: 6, term: 3 });
    expect(follower.matchBound(at(6), term(3))).toEqual({ index: 4, term: 2 });
    expect(leader.matchBound(at(4), term(2))).toEqual({ index: 2, term: 1 });
  });

  it('offers a snapshot once, and hides the storage until the newest one is confirmed', () => {
    const { storage, log } = logOf([1, 1]);
    log.replaceWith(snapshotAt(5, 2));
    expect([log.offerSnapshot()?.metadata.index, log.offerSnapshot()]).toEqual([5, undefined]);
    log.replaceWith(snapshotAt(8, 3));
    log.confirmSnapshot(at(5));
    expect([log.hasUnoffered, log.firstIndex, log.commit, log.termAt(at(2))]).toEqual([true, 9, 8, undefined]);
    storage.applySnapshot(snapshotAt(8, 3));
    log.confirmSnapshot(at(8));
    expect([log.hasPendingSnapshot, log.lastPosition]).toEqual([false, { index: 8, term: 3 }]);
  });

  it('knows the terms of unconfirmed entries that the storage has compacted', () => {
    const { storage, log } = logOf([1], [2, 3, 3]);
    storage.append(log.offerEntries());
    storage.compact(at(4));
    expect([1, 2, 3, 4].map((index) => log.termAt(at(index)))).toEqual([undefined, 2, 3, 3]);
    expect(() => log.page(at(2), at(4), noLimit)).toThrow('log has 5 to 4; asked for 2 to 4');
  });

  it('ends a page where the storage returns fewer entries than requested', () => {
    const { storage, log } = logOf([1, 1], [1]);
    storage.entries = () => entriesFrom(1, [1]);
    expect(indexesOf(log.page(at(1), at(3), noLimit))).toEqual([1]);
  });

  it.each([0, 1, 2, 3, 4].map((run) => 5 * firstSeed + run))('behaves like a plain array, with seed %i', (seed) => {
    const random = createSeededRandom(seed);
    const between = (low: number, high: number): number => low + random.below(high - low + 1);
    const storage = new MemoryStorage();
    let log = new LogWindow(storage);
    let model: Entry[] = [];
    let newestTerm = 1;
    const store = (): void => {
      storage.append(log.offerEntries());
      log.confirmEntries(log.lastIndex, log.lastTerm);
    };
    const write = (first: number): void => {
      const entries = entriesFrom(first, new Array<number>(between(1, 3)).fill(newestTerm));
      model = [...model.slice(0, first - 1), ...entries];
      log.merge(entries);
    };
    const operations = [
      () => write(model.length + 1),
      () => {
        newestTerm += 1;
        write(between(log.commit + 1, model.length + 1));
      },
      () => storage.append(log.offerEntries()),
      store,
      () => log.raiseCommit(at(between(0, model.length))),
      () => {
        const index = between(0, Math.min(log.commit, log.durable));
        if (index >= storage.firstIndex()) storage.compact(at(index));
      },
      () => {
        store();
        log = new LogWindow(storage);
      },
    ];
    const termInModel = (index: number): number | undefined => {
      if (index < storage.firstIndex() - 1) return undefined;
      return index === 0 ? 0 : model[index - 1]?.term;
    };

    for (let step = 0; step < 400; step += 1) {
      operations[random.below(operations.length)]?.();
      expect(log.lastPosition).toEqual({ index: model.length, term: model.at(-1)?.term ?? 0 });
      const index = between(0, model.length + 1);
      expect(log.termAt(at(index))).toBe(termInModel(index));

      const limit = between(0, newestTerm);
      let bound = index;
      while (bound > 0 && (termInModel(bound) ?? 0) > limit) bound -= 1;
      expect(log.matchBound(at(index), term(limit))).toEqual({ index: bound, term: termInModel(bound) ?? 0 });

      if (log.firstIndex > model.length) continue;
      const from = between(log.firstIndex, model.length);
      const to = between(from, model.length);
      const maxBytes = between(0, 200);
      expect(log.page(at(from), at(to), maxBytes)).toEqual(limitEntries(model.slice(from - 1, to), maxBytes));
    }
  });
});

describe('the feed of committed entries', () => {
  const size = entryBytes({ term: term(1), index: at(1), type: EntryType.normal, data: new Uint8Array(10) });

  function feedOf(asyncStorageWrites: boolean, maxCommittedBytesPerReady: number) {
    const { storage, log } = logOf([1, 1, 1], [1, 1]);
    log.raiseCommit(at(5));
    return { storage, log, feed: new ApplyFeed(log, at(0), { asyncStorageWrites, maxCommittedBytesPerReady }) };
  }

  it('stops at its byte budget, and resumes with what was applied', () => {
    const { feed } = feedOf(false, 2 * size + 1);
    expect(feed.release()).toEqual({ entries: entriesFrom(1, [1, 1]), bytes: 2 * size });
    expect(feed.release()).toBeUndefined();
    feed.confirm(at(1), size);
    expect(indexesOf(feed.release()?.entries)).toEqual([3]);
    feed.confirm(at(3), 2 * size);
    expect(indexesOf(feed.release()?.entries)).toEqual([4, 5]);
    expect(feed.applied).toBe(3);
  });

  it('releases an entry above the budget, and waits while too much is outstanding', () => {
    const { feed } = feedOf(false, 1);
    expect(indexesOf(feed.release()?.entries)).toEqual([1]);
    feed.confirm(at(0), 0);
    expect(feed.canRelease).toBe(false);
    feed.confirm(at(1), size);
    expect(feed.canRelease).toBe(true);
  });

  it('adds up outstanding releases, and gains no room from a duplicate or late report', () => {
    const { log } = logOf([1, 1, 1, 1, 1, 1]);
    const feed = new ApplyFeed(log, at(0), { asyncStorageWrites: true, maxCommittedBytesPerReady: 2 * size });
    const releasedAt = (commit: number): number[] => {
      log.raiseCommit(at(commit));
      return indexesOf(feed.release()?.entries);
    };
    expect([1, 2, 3].map(releasedAt)).toEqual([[1], [2], []]);
    for (const index of [2, 1, 1]) feed.confirm(at(index), size);
    expect([feed.applied, releasedAt(6), releasedAt(6)]).toEqual([2, [3, 4], []]);
  });

  it('waits until entries are durable in the asynchronous mode', () => {
    const { storage, log, feed } = feedOf(true, noLimit);
    expect(indexesOf(feed.release()?.entries)).toEqual([1, 2, 3]);
    storage.append(log.offerEntries());
    expect(feed.canRelease).toBe(false);
    log.confirmEntries(at(5), term(1));
    expect(indexesOf(feed.release()?.entries)).toEqual([4, 5]);
  });

  it('releases nothing while a snapshot is pending, and refuses a confirmation beyond the commit index', () => {
    const { log, feed } = feedOf(false, noLimit);
    log.replaceWith(snapshotAt(9, 2));
    expect(feed.canRelease).toBe(false);
    expect(() => feed.confirm(at(10), 0)).toThrow('applied 10 is beyond committed 9');
  });
});
