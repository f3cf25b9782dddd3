import type { FileRange } from '@streambus/runtime';
import type { Api, Field, Fields, MessageSchema, PrimitiveType } from './schema.ts';

interface ReadValues {
  readonly boolean: boolean;
  readonly int8: number;
  readonly int16: number;
  readonly uint16: number;
  readonly int32: number;
  readonly int64: number;
  readonly float64: number;
  readonly uuid: string;
  readonly string: string;
  readonly bytes: Uint8Array;
  readonly records: Uint8Array;
}

/** Records that are sent from a file. */
export interface StoredRecords extends FileRange {
  readonly recordCount: number;
}

/** Records to encode: one view, or several consecutive ones. */
export type RecordsInput = Uint8Array | readonly (Uint8Array | StoredRecords)[];

interface WrittenValues extends Omit<ReadValues, 'records'> {
  readonly records: RecordsInput;
}

type Null<F> = F extends { readonly nullable: string } ? null : never;

type ReadItem<I> = I extends PrimitiveType ? ReadValues[I] : I extends Fields ? Message<I> : never;

type ReadField<F extends Field> =
  | Null<F>
  | (F extends { readonly type: 'array'; readonly items: infer I }
      ? readonly ReadItem<I>[]
      : F extends { readonly type: 'struct'; readonly fields: infer S extends Fields }
        ? Message<S>
        : F extends { readonly type: infer P extends PrimitiveType }
          ? ReadValues[P]
          : never);

type OptionalNames<F extends Fields> = {
  [Name in keyof F]: F[Name] extends { readonly optional: true } ? Name : never;
}[keyof F];

/** A decoded message. All fields are present; those that its version lacks have their default value. */
export type Message<F extends Fields> = {
  // One mapped type, and no intersection of two, so that generic code can pass a decoded message to an encoder.
  readonly [Name in keyof (Partial<F> & Omit<F, OptionalNames<F>>)]: ReadField<F[Name & keyof F]>;
};

type WrittenItem<I> = I extends PrimitiveType ? WrittenValues[I] : I extends Fields ? MessageInput<I> : never;

type WrittenField<F extends Field> =
  | Null<F>
  | (F extends { readonly type: 'array'; readonly items: infer I }
      ? readonly WrittenItem<I>[]
      : F extends { readonly type: 'struct'; readonly fields: infer S extends Fields }
        ? MessageInput<S>
        : F extends { readonly type: infer P extends PrimitiveType }
          ? WrittenValues[P]
          : never);

type Omissible<F> = F extends { readonly default: unknown } | { readonly tag: number }
  ? true
  : F extends { readonly versions: '0+' }
    ? false
    : true;

type RequiredNames<F extends Fields> = { [Name in keyof F]: Omissible<F[Name]> extends true ? never : Name }[keyof F];
type OmissibleNames<F extends Fields> = { [Name in keyof F]: Omissible<F[Name]> extends true ? Name : never }[keyof F];

/**
 * A message to encode. Fields that have a default, are tagged or are missing in some versions may be omitted. Fields
 * that the encoded version lacks are ignored.
 */
export type MessageInput<F extends Fields> = { readonly [Name in RequiredNames<F>]: WrittenField<F[Name]> } & {
  readonly [Name in OmissibleNames<F>]?: WrittenField<F[Name]> | undefined;
};

/** The decoded request of an API. */
export type RequestOf<A extends Api> = Message<A['request']>;
/** The decoded response of an API. */
export type ResponseOf<A extends Api> = Message<A['response']>;
/** The request of an API to encode. */
export type RequestInputOf<A extends Api> = MessageInput<A['request']>;
/** The response of an API to encode. */
export type ResponseInputOf<A extends Api> = MessageInput<A['response']>;
/** A decoded message that is neither request nor response. */
export type MessageOf<S extends MessageSchema> = Message<S['fields']>;
/** A message to encode that is neither request nor response. */
export type MessageInputOf<S extends MessageSchema> = MessageInput<S['fields']>;

/** The element type of a list field: `ItemOf<FetchRequest['topics']>`. */
export type ItemOf<List> = NonNullable<List> extends readonly (infer Item)[] ? Item : never;
