import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { TableContents, type Version } from './table-contents.ts';

const unproven = { afterMs: Number.NEGATIVE_INFINITY, beforeMs: 0 };

function version(fields: Partial<Version>): Version {
  const type = fields.value === undefined ? 'tombstone' : 'value';
  const place = { partition: 0, offset: 0, timestamp: 0 };
  return { key: 'tea', encodedKey: undefined, type, value: undefined, ...place, ...unproven, ...fields };
}

function create() {
  const listener = { onMisordered: vi.fn(), onPartlyDeleted: vi.fn() };
  const contents = new TableContents(listener);
  const add = (fields: Partial<Version>, current = 0): void => contents.add('tea', version(fields), () => current);
  return { listener, contents, add };
}

it('has the same values for any interleaving of the partitions, whatever the timestamps', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const random = createSeededRandom(seed);
    const logs = Array.from({ length: 4 }, (_, partition) =>
      Array.from({ length: random.below(8) }, (_, offset) => {
        const value = random.below(4) === 0 ? undefined : `${partition} ${offset}`;
        return version({ key: random.below(3), value, partition, offset, timestamp: random.below(4) });
      }),
    );
    // The model looks only at what compaction keeps, and prefers partition 1 and then the higher one at a tie.
    const expected = [0, 1, 2].map((key) => {
      let latest: Version | undefined;
      for (const partition of [0, 2, 3, 1]) {
        const last = logs[partition]?.findLast((each) => each.key === key);
        if (last !== undefined && last.timestamp >= (latest?.timestamp ?? 0)) latest = last;
      }
      return latest?.value;
    });
    const { contents } = create();
    while (logs.some((log) => log.length > 0)) {
      const next = logs[random.below(logs.length)]?.shift();
      if (next !== undefined) contents.add(next.key, next, () => 1);
    }
    expect(
      [0, 1, 2].map((key) => contents.values.get(key)?.value),
      `seed ${seed}`,
    ).toEqual(expected);
  }
});

it('takes a record that was committed later in spite of its timestamp, and reports it', () => {
  const { contents, listener, add } = create();
  add({ value: 'from the future', timestamp: 9000, beforeMs: 10 });
  add({ value: 'concurrent', partition: 1, timestamp: 5, afterMs: 10, beforeMs: 20 });
  expect([contents.values.get('tea')?.value, listener.onMisordered.mock.calls]).toEqual(['from the future', []]);
  add({ value: 'later', partition: 1, timestamp: 6, afterMs: 11, beforeMs: 30 });
  expect(contents.values.get('tea')?.value).toBe('later');
  expect(listener.onMisordered).toHaveBeenCalledOnce();
});

it('keeps a tombstone until no older value can arrive, and longer only while it hides one', () => {
  const { contents, listener, add } = create();
  add({ timestamp: 2, beforeMs: 100 });
  contents.forgetDeleted(100);
  add({ value: 'old', partition: 1, timestamp: 1, beforeMs: 110 });
  contents.forgetDeleted(200);
  contents.forgetDeleted(300);
  expect([contents.values.size, contents.versionsOf('tea').length]).toEqual([0, 2]);
  expect(listener.onPartlyDeleted).toHaveBeenCalledOnce();
  add({ partition: 1, timestamp: 3, beforeMs: 310 });
  contents.forgetDeleted(400);
  expect(contents.versionsOf('tea')).toEqual([]);
});

it('does not fall back to an older value when the latest one becomes unknown', () => {
  const { contents, add } = create();
  add({ value: 'new', timestamp: 2 });
  contents.invalidate(({ partition }) => partition === 0);
  add({ value: 'old', partition: 1, timestamp: 1 });
  expect(contents.values.size).toBe(0);
});
