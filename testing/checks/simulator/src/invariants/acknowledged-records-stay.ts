import { Successors } from '../records/keyed-records.ts';
import { transactionNamed } from '../records/seen-records.ts';
import type { CreateInvariant } from './invariant.ts';

/** What was acknowledged under acks=all is read by everybody who reads there afterwards, and is on every replica in the end. */
export const acknowledgedRecordsStay: CreateInvariant = (violated) => {
  /** By partition, then by offset. */
  const promised = new Map<string, Map<number, string>>();
  const committed = new Set<string>();
  /** Compaction removes the records of aborted transactions. */
  const mayBeAborted = (value: string): boolean => {
    const transaction = transactionNamed(value);
    return transaction !== '' && !committed.has(transaction);
  };
  return {
    name: 'Acknowledged Records Stay',
    source: 'Kafka, design, section 4.7: a committed message is not lost as long as one in-sync replica lives',
    onTransaction(step, { name }) {
      if (step === 'committed') committed.add(name);
    },
    onAcknowledged({ partition, producer, values }, { broker, baseOffset }) {
      if (producer.acks !== 'all' || baseOffset === undefined) return;
      const known = promised.get(partition) ?? new Map<number, string>();
      promised.set(partition, known);
      for (const [at, value] of values.entries()) {
        const offset = baseOffset + at;
        const other = known.get(offset);
        if (other !== undefined && other !== value) {
          violated(
            `${broker === 0 ? 'a broker' : `broker ${broker}`} acknowledges ${value} at ${offset} of ${partition}, where ${other} was acknowledged`,
          );
        }
        known.set(offset, value);
      }
    },
    onRead({ reader, partition, broker, records }) {
      const known = promised.get(partition);
      for (const { offset, value } of records) {
        const expected = known?.get(offset);
        if (expected === undefined || expected === value) continue;
        violated(
          `${reader} reads ${value} at ${offset} of ${partition} from broker ${broker}; ${expected} was acknowledged`,
        );
      }
    },
    onReplicas(replicas) {
      for (const { partition, broker, records } of replicas) {
        const found = new Map(records.map(({ offset, value }) => [offset, value]));
        const successors = new Successors(partition, records);
        for (const [offset, value] of promised.get(partition) ?? []) {
          if (found.get(offset) === value || (!found.has(offset) && successors.has(offset, value, mayBeAborted(value))))
            continue;
          const there = found.get(offset) ?? 'nothing';
          violated(`in the end broker ${broker} has ${there} at ${offset} of ${partition}; ${value} was acknowledged`);
          return;
        }
      }
    },
  };
};
