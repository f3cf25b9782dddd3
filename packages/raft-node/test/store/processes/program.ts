import { defineTable, type ListOptions, type Row, type StoreView, type Transaction } from '@streambus/raft-node';
import type { SeededRandom } from '@streambus/runtime/testing';

/*
 * Transactions as data, so that the checker knows what a call would have done even if its process was killed.
 * porcupine/main.go has the same language.
 */

export const tables = { left: defineTable<number>({ name: 'left' }), right: defineTable<number>({ name: 'right' }) };
type TableName = keyof typeof tables;

type Read =
  | { readonly type: 'get'; readonly table: TableName; readonly key: string }
  | { readonly type: 'list'; readonly table: TableName; readonly options: ListOptions }
  | { readonly type: 'lookup'; readonly table: TableName; readonly modulus: number; readonly options: Lookup };

type Lookup = Pick<ListOptions, 'limit' | 'reverse'> & { readonly equals?: number };

/** A step of a leader's sweep. It deletes a row, whose value must be a multiple of the divisor. */
export interface Expiry {
  readonly type: 'expire';
  readonly table: string;
  readonly key: string;
  readonly dueDivisor: number | undefined;
}

/** `set` adds the sum of all values read so far to its own, and `throwIfOdd` tests that sum. */
type Step =
  | Read
  | { readonly type: 'set'; readonly table: TableName; readonly key: string; readonly value: number }
  | { readonly type: 'delete'; readonly table: TableName; readonly key: string }
  | { readonly type: 'throwIfOdd' };

export type Program = readonly Step[];

export interface Output {
  /** The rows that each read has found. */
  readonly reads: readonly (readonly Row<number>[])[];
  readonly hasThrown: boolean;
}

/** The exception of `throwIfOdd`. */
export class OddSum extends Error {
  readonly output: Output;

  constructor(reads: Output['reads']) {
    super('the sum is odd');
    this.output = { reads, hasThrown: true };
  }
}

const valueLimit = 1_000_000;
/** Few keys, so that transactions conflict. */
const keys = ['a', 'a1', 'a2', 'b', 'b1', 'c'];

export const readEverything: Program = [
  { type: 'list', table: 'left', options: {} },
  { type: 'list', table: 'right', options: {} },
];

export function hasWrites(program: Program): boolean {
  return program.some(({ type }) => type === 'set' || type === 'delete');
}

/** @param view - a transaction, if the program has writes @throws OddSum */
export function execute(program: Program, view: StoreView): Output {
  const reads: Row<number>[][] = [];
  for (const step of program) {
    const sum = reads.flat().reduce((total, { value }) => total + value, 0);
    if (step.type === 'get' || step.type === 'list' || step.type === 'lookup') reads.push(read(step, view));
    else if (step.type === 'set')
      (view as Transaction).set(tables[step.table], step.key, (step.value + sum) % valueLimit);
    else if (step.type === 'delete') (view as Transaction).delete(tables[step.table], step.key);
    else if (sum % 2 === 1) throw new OddSum(reads);
  }
  return { reads, hasThrown: false };
}

function read(step: Read, view: StoreView): Row<number>[] {
  if (step.type === 'list') return view.list(tables[step.table], step.options);
  if (step.type === 'lookup') return view.list(tables[step.table], { ...step.options, index: 'remainder' });
  const value = view.get(tables[step.table], step.key);
  return value === undefined ? [] : [{ key: step.key, value }];
}

/**
 * Reads, then writes, then reads that may see those writes, and perhaps an exception that discards them.
 *
 * @param modulus - of the node's index, if it has one
 */
export function randomProgram(random: SeededRandom, modulus: number | undefined): Program {
  const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)] as Item;
  const sometimes = <Value>(value: Value): Value | undefined => (random.below(3) === 0 ? value : undefined);
  const some = (counts: readonly number[], create: () => Step): Step[] => Array.from({ length: pick(counts) }, create);
  const table = (): TableName => pick(['left', 'right']);
  const options = (): ListOptions => ({
    prefix: sometimes(pick(keys).slice(0, 1)),
    from: sometimes(sometimes(pick(keys))),
    after: sometimes(sometimes(pick(keys))),
    before: sometimes(pick(keys)),
    limit: sometimes(pick([1, 2])),
    reverse: sometimes(true),
  });
  const readByKey = (): Step =>
    random.below(2) === 0
      ? { type: 'get', table: table(), key: pick(keys) }
      : { type: 'list', table: table(), options: options() };
  const randomRead = (): Step => {
    if (modulus === undefined || random.below(2) === 0) return readByKey();
    const { limit, reverse } = options();
    const selection = random.below(4) === 0 ? {} : { equals: random.below(modulus) };
    return { type: 'lookup', table: table(), modulus, options: { ...selection, limit, reverse } };
  };
  const randomWrite = (): Step =>
    random.below(4) === 0
      ? { type: 'delete', table: table(), key: pick(keys) }
      : { type: 'set', table: table(), key: pick(keys), value: random.below(valueLimit) };
  return [
    ...some([0, 1, 1, 2, 2, 3], randomRead),
    ...some([0, 1, 1, 2], randomWrite),
    ...some([0, 0, 1], randomRead),
    ...some([0, 0, 0, 1], () => ({ type: 'throwIfOdd' })),
  ];
}
