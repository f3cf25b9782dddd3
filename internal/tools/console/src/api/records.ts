import { type Compression, createRecordProcessor, encodeRecordBatch } from '@streambus/kafka';
import type { Clock, Random } from '@streambus/runtime';
import { formatPrincipal } from '@streambus/security';
import { z } from 'zod';
import { ConsoleError } from '../http/console-error.ts';
import type { ConsoleApp, ConsoleContext } from '../http/environment.ts';
import { readQuery } from '../http/respond.ts';
import { defineRoute, serve } from '../http/route.ts';
import { sendFile } from '../http/send-file.ts';
import type { DecodeDependencies } from '../records/decode-batches.ts';
import type { DecodeBatch } from '../records/decoded-record.ts';
import { produceRecord } from '../records/produce-record.ts';
import { csv, jsonLines } from '../records/record-files.ts';
import { findOmissions, saveRecords } from '../records/save-records.ts';
import { type BatchDecoder, createBatchDecoder, SchemaDecoding } from '../records/schema-decoding.ts';
import { awaitRecords, searchRecords } from '../records/search-records.ts';
import {
  avroContent,
  decodedAvro,
  foundRecord,
  newRecord,
  producedRecord,
  recordPage,
  recordSearch,
  savedRecords,
} from '../schemas/records.ts';

/** The prefix of Confluent's serializers: a zero byte and a schema id. */
const prefix = Uint8Array.of(0, 0, 0, 0, 1);

export const recordRoutes = {
  search: defineRoute({
    method: 'POST',
    path: '/topics/:topic/records/search',
    body: recordSearch,
    result: recordPage,
    summary: 'Reads records, all or those that match a filter. A search takes 0.1 s at most; `next` continues it.',
  }),
  read: defineRoute({
    method: 'GET',
    path: '/topics/:topic/partitions/:partition/records/:offset',
    result: foundRecord,
    summary: 'Reads one record with up to 1 MiB of its key, its value and each header.',
  }),
  save: defineRoute({
    method: 'GET',
    path: '/topics/:topic/records',
    query: savedRecords,
    summary:
      'Returns all records that match as a file. If it cannot be completed, the connection is closed before the end of the response. The header `streambus-warning` says why the file may lack records.',
    result: z.string().describe('text in UTF-8'),
  }),
  produce: defineRoute({
    method: 'POST',
    path: '/topics/:topic/records',
    body: newRecord,
    result: producedRecord,
    summary: 'Appends a record, and waits for all in-sync replicas.',
  }),
  decodeAvro: defineRoute({
    method: 'POST',
    path: '/avro/decode',
    body: avroContent,
    result: decodedAvro,
    summary: 'Decodes a key or a value with an Avro schema that is not in the registry.',
  }),
} as const;

export interface RecordPorts {
  readonly clock: Clock;
  readonly random: Random;
  readonly decodeBatch: DecodeBatch;
  /** Default: new codecs. */
  readonly compression?: Compression | undefined;
}

export function addRecordRoutes(app: ConsoleApp, ports: RecordPorts): void {
  const processor = createRecordProcessor(ports.compression);
  const batchDecoderOf = (context: ConsoleContext) =>
    createBatchDecoder(ports.decodeBatch, formatPrincipal(context.var.client.principal));
  const decoderOf = (context: ConsoleContext, topic: string): DecodeDependencies => ({
    clock: ports.clock,
    processor,
    schemas: context.var.registry && new SchemaDecoding(context.var.registry, batchDecoderOf(context), topic),
  });
  serve(app, recordRoutes.search, ({ context, body, name }) =>
    awaitRecords(context.var.cluster, decoderOf(context, name('topic')), name('topic'), body),
  );
  serve(app, recordRoutes.read, async ({ context, name }) => {
    const partition = numberOf('partition', name('partition'));
    const offset = numberOf('offset', name('offset'));
    const search = recordSearch.parse({ partitions: [partition], from: { offset }, limit: 1, previewBytes: 2 ** 20 });
    const { records } = await searchRecords(
      context.var.cluster,
      decoderOf(context, name('topic')),
      name('topic'),
      search,
    );
    const [record] = records;
    if (record?.offset === offset) return record;
    const message = `partition ${partition} has no record at offset ${offset}: it was deleted, was never written, or belongs to a transaction`;
    throw new ConsoleError(404, 'RECORD_NOT_FOUND', message);
  });
  app.get(recordRoutes.save.path, async (context) => {
    const query = readQuery(context, recordRoutes.save.query);
    const topic = context.req.param('topic') ?? '';
    const format = query.format === 'csv' ? csv(query.timeZone) : jsonLines(topic);
    const warnings = await findOmissions(context.var.cluster, topic, query);
    return sendFile(context, saveRecords(context.var.cluster, decoderOf(context, topic), topic, query, format), {
      name: `${topic}.${format.extension}`,
      contentType: format.contentType,
      warnings,
    });
  });
  serve(app, recordRoutes.produce, ({ context, body, name }) => produceRecord(context, ports, name('topic'), body));
  serve(app, recordRoutes.decodeAvro, async ({ context, body: { schema, content } }) => {
    const bytes = typeof content === 'string' ? Buffer.from(content) : Buffer.from(content.base64, 'base64');
    return { decoded: await decodeAvro(batchDecoderOf(context), schema, bytes) };
  });
}

function numberOf(what: string, text: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new ConsoleError(400, 'INVALID_REQUEST', `${what} is ${JSON.stringify(text.slice(0, 100))}; allowed: a number`);
}

/**
 * Decodes Avro with a schema that is not in the registry. A schema id at the beginning is skipped.
 *
 * @returns JSON, or the string itself for the schema `"string"`
 * @throws ConsoleError if the schema is invalid or does not fit
 */
async function decodeAvro(decoder: BatchDecoder, schema: string, content: Uint8Array): Promise<string> {
  // Plain Avro can begin with a zero byte too, so both readings are tried.
  const readings =
    content[0] === 0 && content.length >= prefix.length ? [content.subarray(prefix.length), content] : [content];
  // Wrapped as records with a schema id, the values take the same path as records with a registered schema.
  const batch = encodeRecordBatch(
    readings.map((bytes) => ({ value: Buffer.concat([prefix, bytes]) })),
    { timestamp: 0 },
  );
  const schemas = [{ id: 1, type: 'AVRO', text: schema, references: [], subject: null } as const];
  const decoded = await decoder(batch, { schemas, from: 0, to: readings.length });
  const text = decoded.find(({ value }) => value?.text !== undefined)?.value?.text;
  if (text !== undefined) return text;
  throw new ConsoleError(400, 'INVALID_REQUEST', decoded[0]?.value?.schema.problem ?? 'the schema does not fit');
}
