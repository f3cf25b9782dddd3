import { type History, partitions } from './history.ts';

interface Transaction {
  readonly offsets: number[];
  markerOffset?: number;
  committed?: boolean;
}

interface ModelRecord {
  readonly offset: number;
  readonly value: string;
  readonly transaction: Transaction | undefined;
}

/** One partition after a history. It follows the steps, and shares no code with brokers or clients. */
export class PartitionModel {
  readonly #records: ModelRecord[] = [];
  readonly #transactions: Transaction[] = [];
  #repeatedMarkers = 0;
  endOffset = 0;

  constructor({ steps }: Pick<History, 'steps'>, partition: number) {
    const open = new Map<number, Transaction>();
    const transactionOf = (producer: number): Transaction => {
      const transaction = open.get(producer) ?? { offsets: [] };
      if (!open.has(producer)) this.#transactions.push(transaction);
      open.set(producer, transaction);
      return transaction;
    };
    for (const step of steps) {
      if (step.kind === 'end' ? !step.partitions.includes(partition) : step.partition !== partition) continue;
      if (step.kind === 'plain') this.#append(step.values, undefined);
      else if (step.kind === 'write') this.#append(step.values, transactionOf(step.producer));
      else if (step.kind === 'end') {
        Object.assign(transactionOf(step.producer), { markerOffset: this.endOffset++, committed: step.committed });
        open.delete(step.producer);
      } else if (step.kind === 'repeat') {
        this.endOffset++;
        this.#repeatedMarkers++;
      }
    }
  }

  get lastStableOffset(): number {
    const open = this.#transactions.filter(({ committed }) => committed === undefined);
    return Math.min(this.endOffset, ...open.flatMap(({ offsets }) => offsets));
  }

  /** The last stable offset of a running mirror. It copies up to that of the source, so it lacks the markers above it. */
  get stableInCopy(): number {
    const copiedEnd = this.lastStableOffset;
    const open = this.#transactions.filter(({ markerOffset = Infinity }) => markerOffset >= copiedEnd);
    return Math.min(copiedEnd, ...open.flatMap(({ offsets }) => offsets));
  }

  /** `OFFSET:VALUE` of the plain and committed records in a range. */
  committed(fromOffset: number, toOffset: number): readonly string[] {
    return this.#records
      .filter(({ offset }) => offset >= fromOffset && offset < toOffset)
      .filter(({ transaction }) => transaction === undefined || transaction.committed === true)
      .map(({ offset, value }) => `${offset}:${value}`);
  }

  /** How often the situations occur that readers have got wrong. */
  get situations(): Readonly<Record<string, number>> {
    const stable = this.lastStableOffset;
    const ranges = this.#transactions.map(({ offsets: [first], markerOffset: marker = Infinity, committed }) => ({
      first: first ?? marker,
      marker,
      committed,
    }));
    const aborted = ranges.filter(
      ({ committed, first, marker }) => committed === false && first < marker && first < stable,
    );
    const straddling = ranges.filter(({ first, marker }) => first < stable && marker > stable);
    return {
      transactions: ranges.length,
      nestedAborts: aborted.filter((inner) =>
        aborted.some(({ first, marker }) => first < inner.first && marker > inner.marker),
      ).length,
      abortsWithoutRecords: ranges.filter(({ committed, first, marker }) => committed === false && first === marker)
        .length,
      repeatedMarkers: this.#repeatedMarkers,
      openTransactions: ranges.filter(({ committed }) => committed === undefined).length,
      commitsAboveStableOffset: straddling.filter(({ committed }) => committed === true).length,
      abortsAboveStableOffset: straddling.filter(({ committed }) => committed === false).length,
    };
  }

  #append(values: readonly string[], transaction: Transaction | undefined): void {
    for (const value of values) {
      transaction?.offsets.push(this.endOffset);
      this.#records.push({ offset: this.endOffset++, value, transaction });
    }
  }
}

/** Sums {@link PartitionModel.situations}. */
export function countSituations(histories: readonly History[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const history of histories)
    for (const partition of partitions)
      for (const [name, count] of Object.entries(new PartitionModel(history, partition).situations))
        counts[name] = (counts[name] ?? 0) + count;
  return counts;
}
