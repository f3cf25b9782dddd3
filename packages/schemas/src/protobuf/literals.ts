import type { DescMessage } from '@bufbuild/protobuf';
import type { FieldDescriptorProto } from '@bufbuild/protobuf/wkt';
import { type Scalar, scalarOf } from './descriptors.ts';
import { attempt, library } from './library.ts';

const escapes: Readonly<Record<string, string>> = { '\n': 'n', '\r': 'r', '\t': 't', '"': '"', "'": "'", '\\': '\\' };

function escapeCharacter(character: string): string {
  return `\\${escapes[character] ?? character.charCodeAt(0).toString(8).padStart(3, '0')}`;
}

/** Formats a string literal. */
export function quote(text: string): string {
  return `"${text.replace(/[^ -~\x80-\uffff]|["\\]/g, escapeCharacter)}"`;
}

/** Parses a literal with the library's text format parser, as the field of a wrapper type. */
function parseLiteral(wrapper: DescMessage, literal: string): unknown {
  return attempt(
    () => (library().fromText(wrapper, `value: ${literal}`) as { readonly value?: unknown }).value,
    () => undefined,
  );
}

/** @returns undefined if the literal is not a string */
export function parseString(literal: string): string | undefined {
  const bytes = parseBytes(literal);
  return bytes?.toString();
}

function parseBytes(literal: string): Buffer | undefined {
  const bytes = parseLiteral(library().BytesValueSchema, literal) as Uint8Array | undefined;
  return bytes && Buffer.from(bytes);
}

/**
 * Converts the literal of a `default` option to the form of `FieldDescriptorProto.default_value`. Equal values give
 * equal strings.
 *
 * @param type - undefined for an enum
 * @returns undefined if the literal is not a value of the type
 */
export function parseDefault(type: Scalar | undefined, literal: string): string | undefined {
  if (type === undefined) return /^[A-Za-z_]\w*$/.test(literal) ? literal : undefined;
  if (type === 'bool') return literal === 'true' || literal === 'false' ? literal : undefined;
  if (type === 'string') return parseString(literal);
  if (type === 'bytes')
    return parseBytes(literal)
      ?.toString('latin1')
      .replace(/[^ -~]|["'\\]/g, escapeCharacter);
  if (type === 'double' || type === 'float') return parseFloatDefault(type, literal);
  const wrapper = `${/^[uf]/.test(type) ? 'UInt' : 'Int'}${type.endsWith('32') ? 32 : 64}ValueSchema` as const;
  return (parseLiteral(library()[wrapper], literal) as number | bigint | undefined)?.toString();
}

function parseFloatDefault(type: 'double' | 'float', literal: string): string | undefined {
  const [sign, digits] = literal.startsWith('-') ? ['-', literal.slice(1)] : ['', literal];
  if (digits === 'nan') return digits;
  if (digits === 'inf') return literal;
  const exact = /^0[0-7]+$/.test(digits) ? Number.parseInt(digits, 8) : Number(digits);
  if (Number.isNaN(exact)) return undefined;
  const value = type === 'float' ? Math.fround(exact) : exact;
  if (!Number.isFinite(value)) return `${sign}inf`;
  for (let precision = 1; type === 'float' && precision <= 9; precision++) {
    const short = Number(value.toPrecision(precision));
    if (Math.fround(short) === value) return `${sign}${short}`;
  }
  // An integer literal has at most 64 bits.
  return `${sign}${value >= 2 ** 63 ? value.toExponential() : value}`;
}

/** The inverse of {@link parseDefault}. */
export function formatDefault(field: FieldDescriptorProto): string {
  const { defaultValue } = field;
  const type = scalarOf(field);
  if (type === 'string') return quote(defaultValue);
  // The value is escaped already. A descriptor from a client may have anything in it, so it is parsed again.
  const value = parseDefault(type, type === 'bytes' ? `"${defaultValue}"` : defaultValue);
  if (value === undefined) return quote(defaultValue);
  return type === 'bytes' ? `"${value}"` : value;
}
