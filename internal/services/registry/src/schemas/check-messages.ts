import type { SchemaId, SchemaReference, SchemaType } from '@streambus/schemas';

export type RecordPart = 'key' | 'value';

/** A schema as the registry has it. */
export interface RegisteredSchema {
  readonly type: SchemaType;
  readonly text: string;
  readonly references: readonly SchemaReference[];
  readonly subjects: readonly string[];
}

/** A schema that records may have. */
export interface KnownSchema extends Omit<RegisteredSchema, 'subjects'> {
  /** The schema id as it appears in records. */
  readonly id: SchemaId;
}

/** The checks to run on the records of a batch. */
export interface CheckRequest {
  readonly parts: readonly RecordPart[];
  /** Whether records are decoded. */
  readonly decodes: boolean;
  readonly schemas: readonly KnownSchema[];
}

/** A schema that occurs in a batch. */
export interface UsedSchema {
  readonly part: RecordPart;
  readonly id: SchemaId;
  /** The first record that has it. */
  readonly index: number;
  /** The name of the record's type; undefined if the schema is not among the known ones. */
  readonly typeName: string | undefined;
}

/** A record that does not match its schema. */
export interface Misfit {
  readonly index: number;
  readonly message: string;
}

export interface CheckResult {
  readonly used: readonly UsedSchema[];
  readonly misfits: readonly Misfit[];
}
