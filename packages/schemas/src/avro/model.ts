import type { Json, JsonObject } from '../base/json.ts';

/** Types without a name or parts. */
export const primitiveKinds = ['null', 'boolean', 'int', 'long', 'float', 'double', 'bytes', 'string'] as const;
export type PrimitiveKind = (typeof primitiveKinds)[number];

interface Described {
  /** Attributes that Avro does not define, such as `owner`, and those of logical types. */
  readonly properties: JsonObject;
}

export interface PrimitiveType extends Described {
  readonly kind: PrimitiveKind;
}

interface Named extends Described {
  /** The full name, such as `com.acme.Order`. */
  readonly name: string;
  /** Full names, including the namespace. */
  readonly aliases: readonly string[];
  readonly doc?: string;
}

export interface RecordType extends Named {
  readonly kind: 'record';
  readonly isError: boolean;
  /** Filled in after the record's name is registered, because fields may refer to it. */
  readonly fields: Field[];
}

export interface EnumType extends Named {
  readonly kind: 'enum';
  readonly symbols: readonly string[];
  /** The symbol that a reader substitutes for unknown symbols. */
  readonly default?: string;
}

export interface FixedType extends Named {
  readonly kind: 'fixed';
  readonly size: number;
}

export interface ArrayType extends Described {
  readonly kind: 'array';
  readonly items: AvroType;
}

export interface MapType extends Described {
  readonly kind: 'map';
  readonly values: AvroType;
}

export interface UnionType {
  readonly kind: 'union';
  readonly branches: readonly AvroType[];
}

export type NamedType = RecordType | EnumType | FixedType;
export type AvroType = PrimitiveType | NamedType | ArrayType | MapType | UnionType;

export interface Field extends Described {
  readonly name: string;
  readonly type: AvroType;
  readonly aliases: readonly string[];
  readonly doc?: string;
  /** Undefined if the field has no default. */
  readonly default?: Json;
  /** Whether the default is written like `1.0`, which Java does not consider equal to `1`. */
  readonly hasDecimalDefault?: boolean;
  readonly order?: string;
}

export function isNamed(type: AvroType): type is NamedType {
  return type.kind === 'record' || type.kind === 'enum' || type.kind === 'fixed';
}

/** The name without its namespace. */
export function simpleName(name: string): string {
  return name.slice(name.lastIndexOf('.') + 1);
}

export function namespaceOf(name: string): string {
  return name.slice(0, Math.max(0, name.lastIndexOf('.')));
}

/** The name of a type in error messages and in the keys of tagged union values. */
export function typeName(type: AvroType): string {
  return isNamed(type) ? type.name : type.kind;
}
