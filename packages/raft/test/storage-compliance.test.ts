import {
  type ConfState,
  type Entry,
  emptyConfState,
  type HardState,
  type LogIndex,
  MemoryStorage,
  type Snapshot,
} from '@streambus/raft';
import { type StorageSubject, storageCompliance } from '@streambus/raft/testing';
import { describe, expect, it } from 'vitest';

/** A subject whose storage survives `reopen`, as one on a disk does. */
function subjectOf(storage: MemoryStorage): StorageSubject {
  return {
    storage,
    setHardState: (state) => storage.setHardState(state),
    append: (entries) => storage.append(entries),
    applySnapshot: (snapshot) => storage.applySnapshot(snapshot),
    compact(index, confState, data) {
      storage.createSnapshot(index, confState, data);
      storage.compact(index);
    },
    reopen: () => subjectOf(storage),
  };
}

describe('MemoryStorage as Storage', () => {
  it.each(storageCompliance)('$name', ({ run }) => run(subjectOf(new MemoryStorage())));
});

function losing(field: keyof ConfState, where: 'snapshot' | 'initialState'): MemoryStorage {
  const strip = (state: ConfState): ConfState => ({ ...state, [field]: emptyConfState[field] });
  return new (class extends MemoryStorage {
    override initialState() {
      const state = super.initialState();
      return where === 'initialState' ? { ...state, confState: strip(state.confState) } : state;
    }

    override snapshot(): Snapshot {
      const { data, metadata } = super.snapshot();
      return {
        data,
        metadata: where === 'snapshot' ? { ...metadata, confState: strip(metadata.confState) } : metadata,
      };
    }
  })();
}

const lostFields = (['learners', 'votersOutgoing', 'learnersNext', 'autoLeave'] as const).flatMap((field) =>
  (['snapshot', 'initialState'] as const).map((where) => [`loses ${field} in ${where}`, () => losing(field, where)]),
);

/** Mistakes that are easily made in a storage. */
const mistakes: Readonly<Record<string, () => MemoryStorage>> = {
  'keeps entries behind replaced ones': () =>
    new (class extends MemoryStorage {
      override append(entries: readonly Entry[]): void {
        const last = entries.at(-1);
        const behind = last === undefined || last.index >= this.lastIndex() ? [] : this.#from(last.index + 1);
        super.append([...entries, ...behind]);
      }

      #from(index: number): readonly Entry[] {
        return this.entries(index as LogIndex, (this.lastIndex() + 1) as LogIndex, Number.MAX_SAFE_INTEGER);
      }
    })(),
  ...Object.fromEntries(lostFields),
  'keeps the old vote in a new term': () =>
    new (class extends MemoryStorage {
      override setHardState(state: HardState): void {
        super.setHardState({ ...state, vote: state.vote || this.initialState().hardState.vote });
      }
    })(),
  'sorts indexes as strings': () =>
    new (class extends MemoryStorage {
      override entries(low: LogIndex, high: LogIndex, maxBytes: number): readonly Entry[] {
        return [...super.entries(low, high, maxBytes)].sort((a, b) => (`${a.index}` < `${b.index}` ? -1 : 1));
      }
    })(),
  'ignores maxBytes': () =>
    new (class extends MemoryStorage {
      override entries(low: LogIndex, high: LogIndex): readonly Entry[] {
        return super.entries(low, high, Number.MAX_SAFE_INTEGER);
      }
    })(),
  'gives nothing where the first entry exceeds maxBytes': () =>
    new (class extends MemoryStorage {
      override entries(low: LogIndex, high: LogIndex, maxBytes: number): readonly Entry[] {
        return maxBytes === 0 ? [] : super.entries(low, high, maxBytes);
      }
    })(),
  'forgets the term before the first entry': () =>
    new (class extends MemoryStorage {
      override term(index: LogIndex) {
        return super.term(index === this.firstIndex() - 1 ? ((index + 1) as LogIndex) : index);
      }
    })(),
  'keeps its entries when a snapshot arrives': () =>
    new (class extends MemoryStorage {
      override applySnapshot(snapshot: Snapshot): void {
        if (snapshot.metadata.index > this.lastIndex()) super.applySnapshot(snapshot);
        else this.createSnapshot(snapshot.metadata.index, snapshot.metadata.confState, snapshot.data);
      }
    })(),
};

it.each(Object.entries(mistakes))('the suite finds a storage that %s', async (_name, createStorage) => {
  const results = await Promise.allSettled(storageCompliance.map(({ run }) => run(subjectOf(createStorage()))));
  expect(results.map(({ status }) => status)).toContain('rejected');
});
