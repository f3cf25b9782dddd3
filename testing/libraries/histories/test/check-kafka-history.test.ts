import {
  type AnomalyKind,
  anomalyKinds,
  checkKafkaHistory,
  type KafkaEvent,
  type KafkaHistory,
  type PlacedRecord,
} from '@streambus-testing/histories';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

const partition = 'orders/0';

function placed(...values: readonly string[]): readonly PlacedRecord[] {
  return values.map((value, offset) => ({ offset, value }));
}

const acknowledged = (value: string, offset?: number): KafkaEvent => {
  return { type: 'sent', partition, value, outcome: 'acknowledged', offset };
};
const refused = (value: string, outcome: 'rejected' | 'unknown'): KafkaEvent => {
  return { type: 'sent', partition, value, outcome };
};
const assigned = (consumer: string, atNs: number, group = 'g'): KafkaEvent => {
  return { type: 'assigned', atNs, consumer, group, partitions: [partition] };
};
const committed = (offset: number, atNs: number): KafkaEvent => ({
  type: 'committed',
  atNs,
  group: 'g',
  partition,
  offset,
});
const read = (consumer: string, offset: number, value: string): KafkaEvent => {
  return { type: 'read', consumer, group: 'g', partition, offset, value };
};

function kindsOf(history: Partial<KafkaHistory>): readonly AnomalyKind[] {
  const anomalies = checkKafkaHistory({ log: new Map(), events: [], groups: [], ...history });
  return anomalies.map(({ kind }) => kind).sort();
}

const logOf = (...values: readonly string[]) => new Map([[partition, placed(...values)]]);

describe('a history of Kafka clients without anomalies', () => {
  it('has records with an unknown outcome, stored or not', () => {
    const events = [
      acknowledged('a:0', 0),
      acknowledged('a:2'),
      refused('a:1', 'unknown'),
      refused('a:2', 'unknown'),
      acknowledged('b:0', 2),
    ];
    expect(kindsOf({ log: logOf('a:0', 'a:2', 'b:0'), events })).toEqual([]);
  });

  it('has a group that goes back to where it had committed, and never further', () => {
    const events = [
      assigned('one', 1),
      read('one', 0, 'a:0'),
      committed(1, 5),
      read('one', 1, 'a:1'),
      assigned('two', 9),
      read('two', 1, 'a:1'),
      read('two', 2, 'a:2'),
      // Acknowledged after the assignment: the new owner may have asked before.
      committed(2, 10),
    ];
    expect(kindsOf({ log: logOf('a:0', 'a:1', 'a:2'), events, groups: ['g'] })).toEqual([]);
  });
});

describe('a history of Kafka clients with', () => {
  const examples: Readonly<Record<AnomalyKind, Partial<KafkaHistory>>> = {
    'lost-write': { log: logOf('a:0'), events: [acknowledged('a:0', 0), acknowledged('a:1', 1), acknowledged('a:2')] },
    duplicate: { log: logOf('a:0', 'a:1', 'a:0') },
    'nonmonotonic-send': { log: logOf('a:0', 'a:2', 'b:7', 'a:1') },
    'inconsistent-offsets': { log: logOf('a:0', 'b:0'), events: [acknowledged('a:0', 1)] },
    'aborted-read': { log: logOf('a:0'), events: [refused('a:0', 'rejected')] },
    'vanished-read': { log: logOf('a:0', 'b:0'), events: [read('one', 0, 'a:0'), read('one', 1, 'a:1')] },
    'nonmonotonic-poll': {
      log: logOf('a:0', 'a:1'),
      events: [read('one', 0, 'a:0'), read('one', 1, 'a:1'), read('one', 0, 'a:0')],
    },
    'poll-skip': { log: logOf('a:0', 'a:1', 'a:2'), events: [read('one', 0, 'a:0'), read('one', 2, 'a:2')] },
    unseen: { log: logOf('a:0', 'a:1'), events: [assigned('one', 1), read('one', 0, 'a:0')], groups: ['g'] },
    'lost-commit': {
      log: logOf('a:0', 'a:1'),
      events: [
        read('one', 0, 'a:0'),
        read('one', 1, 'a:1'),
        committed(2, 5),
        assigned('two', 6),
        read('two', 0, 'a:0'),
      ],
    },
  };

  it.each(Object.keys(anomalyKinds) as AnomalyKind[])('%s: is found, and nothing else', (kind) => {
    expect(kindsOf(examples[kind])).toEqual([kind]);
  });

  it('a partition that is gone: has lost what was acknowledged there', () => {
    expect(kindsOf({ events: [acknowledged('a:0', 0)] })).toEqual(['lost-write']);
  });

  it('a hole in the log: names it', () => {
    const log = new Map([[partition, [{ offset: 1, value: 'a:1' }]]]);
    expect(kindsOf({ log })).toEqual(['poll-skip']);
  });

  it('thousands of one kind: counts them, and tells the first', () => {
    const events = Array.from({ length: 3000 }, (_, number) => acknowledged(`a:${number}`, number));
    const [anomaly] = checkKafkaHistory({ log: new Map(), events, groups: [] });
    expect(anomaly).toMatchObject({ kind: 'lost-write', count: 3000 });
    expect(anomaly?.examples[0]).toBe('a:0 was acknowledged at 0 of orders/0');
  });
});

/** A partition into which some producers wrote, and a group whose members took turns: each handles some, commits some of that, and is gone. */
const anyHistory = fc
  .record({
    writers: fc.array(fc.nat(3), { minLength: 4, maxLength: 60 }),
    turns: fc.array(fc.record({ handles: fc.integer({ min: 1, max: 12 }), leaves: fc.nat(4) }), { maxLength: 8 }),
  })
  .map(({ writers, turns }) => {
    const numbers = [0, 0, 0, 0];
    const values = writers.map((writer) => {
      const number = numbers[writer] ?? 0;
      numbers[writer] = number + 1;
      return `${writer}:${number}`;
    });
    const events = values.map((value, offset) => acknowledged(value, offset));
    let position = 0;
    let atNs = 0;
    for (const [turn, { handles, leaves }] of [...turns, { handles: values.length, leaves: 0 }].entries()) {
      events.push(assigned(`member ${turn}`, atNs++));
      const end = Math.min(values.length, position + handles);
      for (let offset = position; offset < end; offset++)
        events.push(read(`member ${turn}`, offset, values[offset] ?? ''));
      position = Math.max(position, end - leaves);
      events.push(committed(position, atNs++));
    }
    return { values, events };
  });

describe('any history', () => {
  it('that Kafka allows has no anomalies', async () => {
    await fc.assert(
      fc.property(anyHistory, ({ values, events }) => {
        expect(kindsOf({ log: logOf(...values), events, groups: ['g'] })).toEqual([]);
      }),
    );
  });

  it('whose log has lost its end, as after an unclean election: has lost writes and vanished reads', async () => {
    await fc.assert(
      fc.property(anyHistory, fc.integer({ min: 1, max: 4 }), ({ values, events }, lost) => {
        const log = logOf(...values.slice(0, -lost));
        expect(kindsOf({ log, events, groups: ['g'] })).toEqual(['lost-write', 'vanished-read']);
      }),
    );
  });

  it('whose log has a batch twice: has duplicates', async () => {
    await fc.assert(
      fc.property(anyHistory, fc.nat(), ({ values, events }, seed) => {
        const at = seed % values.length;
        const log = logOf(...values, values[at] ?? '');
        expect(kindsOf({ log, events })).toEqual(['duplicate']);
      }),
    );
  });

  it('of which one consumer was not given a record in the middle: has a skip, and what it never saw', async () => {
    await fc.assert(
      fc.property(anyHistory, fc.nat(), ({ values }, seed) => {
        const left = 1 + (seed % (values.length - 2));
        const events = values.flatMap((value, offset) => (offset === left ? [] : [read('one', offset, value)]));
        expect(kindsOf({ log: logOf(...values), events, groups: ['g'] })).toEqual(['poll-skip', 'unseen']);
      }),
    );
  });
});
