import type { SubjectSummary } from '@streambus/console/schemas';

/** What the formats of schemas are called. */
export const formatNames: Readonly<Record<SubjectSummary['type'], string>> = {
  AVRO: 'Avro',
  JSON: 'JSON Schema',
  PROTOBUF: 'Protobuf',
};
