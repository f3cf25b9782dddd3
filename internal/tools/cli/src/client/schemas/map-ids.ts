import { assertNoWriteTransforms, readFrame, writeFrame } from '@streambus/schemas';
import { readRegisteredSource } from '@streambus/schemas/registry';
import type { RecordContent } from '../../records/record.ts';
import { schemaHeaderOf } from '../../records/schema-header.ts';
import type { Registry } from './id-lookups.ts';
import { subjectPath } from './registered-versions.ts';
import { digestSchema } from './schema-digests.ts';

/** Reads all versions of a subject. The result gives exported bytes the id that their schema has there. */
export async function readIdMapper(
  registry: Registry,
  subject: string,
  ignoreRules: boolean,
): Promise<(bytes: Buffer, record: RecordContent, part: 'key' | 'value') => Buffer> {
  const path = `${subjectPath(subject)}/versions`;
  // Versions share most of their references.
  const responses = new Map<string, unknown>();
  const ask = async (place: string): Promise<unknown> => {
    if (!responses.has(place)) responses.set(place, await registry.ask('GET', place));
    return responses.get(place);
  };
  const ids = new Map<string, number>();
  for (const version of await registry.ask<readonly number[]>('GET', `${path}?deleted=true`)) {
    const { id, source, ruleSet } = await readRegisteredSource(ask, `${path}/${version}?deleted=true`);
    // A digest does not show whether the source has encrypted a field.
    if (!ignoreRules) assertNoWriteTransforms(ruleSet);
    ids.set(digestSchema(source).digest, id);
  }
  return (bytes, record, part) => {
    const [frame, digest] = [readFrame(bytes, schemaHeaderOf(record, part)), record.schemaDigests?.[part]];
    if (frame === undefined || digest === undefined)
      throw new Error(`has no schema digest for its ${part}; --map-ids needs "consume --json --schema-digests"`);
    const id = ids.get(digest);
    if (id === undefined)
      throw new Error(`has schema ${frame.id} of the source, which is not a version of ${subject}; register it`);
    return Buffer.from(writeFrame(id, frame.content, frame.place));
  };
}
