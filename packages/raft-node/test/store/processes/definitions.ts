import { defineTable, type Table } from '@streambus/raft-node';

/** How a node defines its tables. */
export interface Definition {
  /** The index `remainder` has each value modulo this. */
  readonly modulus?: number;
  /** Multiples of this are due at once, and other values never, so the model needs no clock. */
  readonly dueDivisor?: number;
}

/** By node id. */
export type Definitions = Readonly<Record<number, Definition>>;

export function tablesOf({ modulus, dueDivisor }: Definition): Table<number>[] {
  return ['left', 'right'].map((name) =>
    defineTable<number>({
      name,
      indexes: modulus === undefined ? undefined : { remainder: (value) => value % modulus },
      expiresAt: dueDivisor === undefined ? undefined : (value) => Date.UTC(value % dueDivisor === 0 ? 2020 : 3000, 0),
    }),
  );
}
