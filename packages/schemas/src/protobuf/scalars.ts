import { show } from '../base/json.ts';
import { refuseData } from '../base/schema-error.ts';
import { type ByteReader, exact } from '../binary/byte-reader.ts';
import { type ByteWriter, encodeText } from '../binary/byte-writer.ts';
import { type FieldType, type Scalar, scalars } from './model.ts';

/** The Protobuf wire type of each encoding. */
export const wireTypes = { varint: 0, zigzag: 0, fixed64: 1, double: 1, bytes: 2, fixed32: 5, float: 5 } as const;

export function wireTypeOf(type: FieldType): number {
  if (typeof type === 'string') return wireTypes[scalars[type]];
  return type.kind === 'enum' ? 0 : 2;
}

export function readScalar(type: Scalar, input: ByteReader): unknown {
  switch (type) {
    case 'double':
      return input.double();
    case 'float':
      return input.float();
    case 'bool':
      return input.varint() !== 0;
    case 'int32':
      return Number(BigInt.asIntN(32, BigInt(input.varint())));
    case 'uint32':
      return Number(BigInt.asUintN(32, BigInt(input.varint())));
    case 'int64':
      return exact(BigInt.asIntN(64, BigInt(input.varint())));
    case 'uint64':
      return input.varint();
    case 'sint32':
    case 'sint64':
      return input.zigzag();
    case 'fixed32':
      return input.fixed32();
    case 'sfixed32':
      return input.fixed32() | 0;
    case 'fixed64':
      return exact(input.fixed64());
    case 'sfixed64':
      return exact(BigInt.asIntN(64, input.fixed64()));
    case 'string':
      return input.text(readLength(input));
    case 'bytes':
      return input.copy(readLength(input));
  }
}

export function readLength(input: ByteReader): number {
  const length = input.varint();
  return typeof length === 'number' ? length : refuseData(`${length} is not a valid length`);
}

/** @throws SchemaError INVALID_DATA */
export function writeScalar(type: Scalar, value: unknown, output: ByteWriter): void {
  if (type === 'string' || type === 'bytes') {
    const bytes = type === 'bytes' ? value : typeof value === 'string' ? encodeText(value) : undefined;
    if (!(bytes instanceof Uint8Array))
      refuseData(`${show(value)} is not a ${type === 'bytes' ? 'Uint8Array' : 'string'}`);
    output.varint(bytes.length);
    output.raw(bytes);
    return;
  }
  if (type === 'bool') {
    output.varint(typeof value === 'boolean' ? Number(value) : refuseData(`${show(value)} is neither true nor false`));
  } else if (type === 'double' || type === 'float') {
    output[type](typeof value === 'number' ? value : refuseData(`${show(value)} is not a number`));
  } else writeInteger(type, checkInteger(type, value), output);
}

function writeInteger(type: Scalar, value: bigint, output: ByteWriter): void {
  if (type.startsWith('sint')) output.zigzag(value);
  else if (!type.includes('fixed')) output.varint(BigInt.asUintN(64, value));
  else if (type.endsWith('32')) output.fixed32(Number(BigInt.asUintN(32, value)));
  else output.fixed64(BigInt.asUintN(64, value));
}

function checkInteger(type: Scalar, value: unknown): bigint {
  if (typeof value !== 'bigint' && !Number.isInteger(value)) return refuseData(`${show(value)} is not an integer`);
  if (typeof value === 'number' && !Number.isSafeInteger(value)) {
    return refuseData(`${value} may have been rounded; use a bigint beyond ${Number.MAX_SAFE_INTEGER}`);
  }
  const bits = type.endsWith('32') ? 32n : 64n;
  const isUnsigned = type.startsWith('uint') || type.startsWith('fixed');
  const [least, most] = isUnsigned ? [0n, 2n ** bits - 1n] : [-(2n ** (bits - 1n)), 2n ** (bits - 1n) - 1n];
  const integer = BigInt(value as number | bigint);
  return integer >= least && integer <= most
    ? integer
    : refuseData(`${integer} does not fit into ${type}: it must be from ${least} to ${most}`);
}
