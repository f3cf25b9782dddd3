import * as fc from 'fast-check';

/** A field of the message `Record`. */
export interface RandomField {
  readonly number: number;
  readonly type: string;
  readonly isRepeated: boolean;
}

/** Types, each with a value that all types of the same encoding share. */
const values: Readonly<Record<string, unknown>> = {
  int32: 1,
  uint32: 1,
  int64: 1,
  uint64: 1,
  bool: true,
  Kind: 1,
  // Written like 1 by the types above.
  sint32: -1,
  sint64: -1,
  fixed32: 1,
  sfixed32: 1,
  fixed64: 1,
  sfixed64: 1,
  float: 1,
  double: 1,
  string: 'ab',
  bytes: Buffer.from('ab'),
  Part: { name: 'ab' },
};

const field = (number: number): fc.Arbitrary<RandomField> =>
  fc.record({ number: fc.constant(number), type: fc.constantFrom(...Object.keys(values)), isRepeated: fc.boolean() });

const numbers = [1, 2, 3, 20];

/** Types that read each other's values. */
const alike = [
  ['int32', 'uint32', 'int64', 'uint64', 'bool', 'Kind'],
  ['sint32', 'sint64'],
  ['fixed32', 'sfixed32'],
  ['fixed64', 'sfixed64'],
  ['string', 'bytes'],
];

type Change = (old: RandomField | null) => RandomField | null;

const change = (number: number): fc.Arbitrary<Change> =>
  fc.oneof(
    { weight: 5, arbitrary: fc.constant<Change>((old) => old) },
    { weight: 1, arbitrary: fc.constant<Change>(() => null) },
    {
      weight: 1,
      arbitrary: field(number).map(
        (next): Change =>
          () =>
            next,
      ),
    },
    {
      weight: 3,
      arbitrary: fc.nat().map(
        (index): Change =>
          (old) => {
            const types = alike.find((group) => group.includes(old?.type ?? ''));
            return old === null || types === undefined
              ? old
              : { ...old, type: types[index % types.length] ?? old.type };
          },
      ),
    },
  );

/** The fields of two versions of a file. */
export const filePairs: fc.Arbitrary<readonly [readonly RandomField[], readonly RandomField[]]> = fc
  .tuple(
    fc.tuple(...numbers.map((number) => fc.option(field(number)))),
    fc.tuple(...numbers.map((number) => change(number))),
  )
  .map(([written, changes]) => {
    const changed = written.map((old, index) => changes[index]?.(old) ?? null);
    const present = (list: readonly (RandomField | null)[]): RandomField[] => list.filter((one) => one !== null);
    return [present(written), present(changed)];
  });

export function textOf(fields: readonly RandomField[], prefix: string): string {
  const lines = fields.map(
    ({ number, type, isRepeated }) => `  ${isRepeated ? 'repeated ' : ''}${type} ${prefix}${number} = ${number};`,
  );
  return `syntax = "proto3";
message Record {
${lines.join('\n')}
}
message Part { string name = 1; }
enum Kind { NONE = 0; SOME = 1; }
`;
}

export function sampleOf(fields: readonly RandomField[], prefix: string): Record<string, unknown> {
  return Object.fromEntries(
    fields.map(({ number, type, isRepeated }) => [
      `${prefix}${number}`,
      isRepeated ? [values[type], values[type]] : values[type],
    ]),
  );
}
