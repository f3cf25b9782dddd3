import type { DescFile, DescMessage } from '@bufbuild/protobuf';
import { SchemaError } from '../base/schema-error.ts';
import { messageOf } from './model.ts';
import { validateMessage } from './validate.ts';

/**
 * Resolves message indexes. Serializers disagree on whether the entries of maps count as nested messages: Python's
 * counts them, and Node's does not. If that makes a difference, the message that fits the content better is taken.
 */
export function findByIndexes(
  file: DescFile,
  indexes: readonly number[],
  content?: Uint8Array,
): DescMessage | undefined {
  let declared = file.messages[indexes[0] ?? -1];
  let counted = declared;
  for (const index of indexes.slice(1)) {
    declared = declared?.nestedMessages[index];
    counted = counted && nestedAt(counted, index);
  }
  if (declared === undefined || counted === undefined || declared === counted || content === undefined)
    return declared ?? counted;
  return countMisfits(content, counted) < countMisfits(content, declared) ? counted : declared;
}

const withEntries = new WeakMap<DescMessage, readonly (DescMessage | undefined)[]>();

function nestedAt(outer: DescMessage, index: number): DescMessage | undefined {
  let nested = withEntries.get(outer);
  if (nested === undefined) {
    const byProto = new Map(outer.nestedMessages.map((message) => [message.proto, message]));
    nested = outer.proto.nestedType.map((proto) => byProto.get(proto));
    withEntries.set(outer, nested);
  }
  return nested[index];
}

function countMisfits(content: Uint8Array, message: DescMessage): number {
  try {
    return validateMessage(content, messageOf(message)).unknownFields;
  } catch (error) {
    if (!(error instanceof SchemaError)) throw error;
    return Number.POSITIVE_INFINITY;
  }
}

/** The indexes of a message, not counting the entries of maps. */
export function indexesOf(message: DescMessage): number[] {
  const indexes: number[] = [];
  for (let inner: DescMessage | undefined = message; inner !== undefined; inner = inner.parent)
    indexes.unshift((inner.parent?.nestedMessages ?? inner.file.messages).indexOf(inner));
  return indexes;
}
