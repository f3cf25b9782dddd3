import { ProtobufSchema, readPlace, type Schema, type SchemaFrame } from '@streambus/schemas';
import type { OnWarning } from '../../output/warning.ts';

const exactCopy = 'for an exact copy, export with --schema-digests instead of --decode';

export type OnDecoded = (schema: Schema, frame: SchemaFrame, message: string) => void;

/** Reports once what the JSON of Protobuf records lacks: the name of the message, and undecoded fields. */
export function createLossReporter(onNotice: OnWarning, onProblem: OnWarning): OnDecoded {
  let isDropReported = false;
  return (schema, { id, content, place }, message) => {
    if (!(schema instanceof ProtobufSchema)) return;
    if (message !== schema.typeName)
      onNotice(
        `--decode omits that a record is a ${message}, so an import would take it for a ${schema.typeName}; ${exactCopy}`,
        'SB_EXPORT_DECODED',
      );
    const bytes = place === undefined ? content.subarray(readPlace(content).end) : content;
    if (isDropReported || !schema.hasUnknownFields(bytes, { message })) return;
    isDropReported = true;
    onProblem(`--decode omits extensions or unknown fields of schema ${id}; ${exactCopy}`, 'SB_EXPORT_FIELDS_DROPPED');
  };
}
