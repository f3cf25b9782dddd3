import type { RecordContent } from './record.ts';

/** The name of the header in which newer serializers put the schema id of a key or a value. */
export function schemaHeaderName(part: 'key' | 'value'): string {
  return `__${part}_schema_id`;
}

/** The value of that header. If there are several, the last one counts. */
export function schemaHeaderOf({ headers }: Pick<RecordContent, 'headers'>, part: 'key' | 'value'): Buffer | undefined {
  const wanted = schemaHeaderName(part);
  return headers.findLast(([name]) => name.toString() === wanted)?.[1] ?? undefined;
}
