import { upgradeNotice, warnOnce } from '@streambus/runtime';
import type { Incompatibility } from '../base/incompatibility.ts';
import type { Schema } from '../base/schema.ts';
import { refuseData, SchemaError } from '../base/schema-error.ts';
import { decodeMessage } from '../protobuf/decode.ts';
import { VersionMerger } from '../protobuf/merge-versions.ts';
import { modelOf, ProtobufSchema } from '../protobuf/protobuf-schema.ts';
import { readPlace, type SchemaFrame } from '../records/frame.ts';
import { openFrame } from '../records/framed-record.ts';

/** Decodes the records of one schema id. It may return a promise. */
export type FrameDecoder = (frame: SchemaFrame) => unknown;

/** The fields of a decoded Protobuf value; see `SubjectOptions`. */
export type ProtobufFields = 'all' | 'fetched' | 'written';

interface DecoderOptions {
  /** The only message to accept. */
  readonly message?: string | undefined;
  readonly protobufFields?: ProtobufFields | undefined;
  /** Refuses a record that the reader cannot read, instead of decoding it with its own schema. */
  readonly requiresReader?: boolean;
}

/**
 * Decodes Protobuf records by field number into the reader's version of their message.
 *
 * @param reader - undefined: the records are decoded with their own schema
 */
export function createProtobufDecoder(
  writer: ProtobufSchema,
  reader: Schema | undefined,
  { message: expected, protobufFields, requiresReader }: DecoderOptions,
): FrameDecoder {
  const merger = new VersionMerger({
    addsFields: protobufFields !== 'fetched',
    onAdded() {
      if (protobufFields !== undefined) return;
      upgradeNotice(
        `fromSubject adds fields to values of ${writer.typeName} that the version it has fetched does not have; set protobufFields to 'fetched' to drop them, or to 'all' to keep them`,
        'SB_PROTOBUF_FIELD_ADDED',
      );
    },
    onRenamed() {
      if (protobufFields !== undefined) return;
      upgradeNotice(
        `fromSubject reads ${writer.typeName} with the names of the version that it has fetched, and some records name a field or an enum value differently; set protobufFields to 'written' for their names, or to 'all' to keep these`,
        'SB_PROTOBUF_FIELD_RENAMED',
      );
    },
  });
  const canRead = reader instanceof ProtobufSchema ? findReadable(reader, writer) : () => false;
  return (frame) => {
    const record = openFrame(writer, frame);
    const { typeName: message } = record;
    if (message !== (expected ?? message)) refuseData(`the record has the message ${message}, not ${expected}`);
    if (!(reader instanceof ProtobufSchema && canRead(message)))
      return requiresReader
        ? refuseData(`its message ${message} is unknown, or a field has another type`)
        : record.decode();
    const merged = merger.merge(modelOf(reader, message), modelOf(writer, message));
    const bytes = frame.content.subarray(readPlace(frame.content).end);
    try {
      return decodeMessage(bytes, merged);
    } catch (thrown) {
      if (!(thrown instanceof SchemaError)) throw thrown;
      // A field that the reader does not know must not make the record invalid.
      const value = reader.decode(bytes, { message });
      warnOnce(
        `fromSubject reads some records of ${message} with only the fields of the version that it has fetched, because another field is invalid; set protobufFields to 'written' to refuse them`,
        'SB_PROTOBUF_FIELD_INVALID',
      );
      return value;
    }
  };
}

/** The wire format has no types, so a reader would misread a field whose type has changed, without an error. */
function findReadable(reader: Schema, writer: Schema): (message: string) => boolean {
  const problems = compare(reader, writer);
  if (problems === undefined || problems.some(({ code }) => code.endsWith('_CHANGED'))) return () => false;
  const unknown = problems.filter(({ code }) => code === 'MESSAGE_REMOVED').map(({ path }) => `${path}.`);
  return (message) => !unknown.some((name) => `${message}.`.startsWith(name));
}

/** @returns undefined if the comparison exceeds a limit, which says nothing about a record */
function compare(reader: Schema, writer: Schema): readonly Incompatibility[] | undefined {
  try {
    return reader.findReadProblems(writer);
  } catch (thrown) {
    if (thrown instanceof SchemaError) return undefined;
    throw thrown;
  }
}
