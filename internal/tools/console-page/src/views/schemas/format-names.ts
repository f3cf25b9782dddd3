import type { SubjectSummary } from '@streambus/console/schemas';

/** The display names of the schema formats. */
export const formatNames: Readonly<Record<SubjectSummary['type'], string>> = {
  AVRO: 'Avro',
  JSON: 'JSON Schema',
  PROTOBUF: 'Protobuf',
};
