import { type DelayedRecordAction, delayedRecordActions, manageDelayedRecords } from '@streambus/broker-api';
import { decodeRecords } from '@streambus/kafka';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { ConsoleError, requireSuccess } from '../http/console-error.ts';
import type { ConsoleApp } from '../http/environment.ts';
import { defineRoute, serve } from '../http/route.ts';
import { contentOf } from '../records/content.ts';
import { type DelayedRecord, delayedList, delayedQuery } from '../schemas/delayed.ts';

export const delayedRoutes = {
  list: defineRoute({
    method: 'GET',
    path: '/topics/:topic/delayed-records',
    query: delayedQuery,
    result: delayedList,
    summary: 'Lists the delayed records of a topic that are due next.',
  }),
  deliver: defineRoute({
    method: 'POST',
    path: '/topics/:topic/delayed-records/:id/delivery',
    summary: 'Delivers a delayed record now.',
  }),
  delete: defineRoute({
    method: 'DELETE',
    path: '/topics/:topic/delayed-records/:id',
    summary: 'Deletes a delayed record.',
  }),
} as const;

/** Bytes of a key and of a value that are shown. */
const previewBytes = 1000;
/** The broker reads all records that wait. */
const timeoutMs = 30_000;

export function addDelayedRoutes(app: ConsoleApp): void {
  serve(app, delayedRoutes.list, async ({ context, name, query: { limit } }) => {
    const topic = name('topic');
    const request = { action: delayedRecordActions.indexOf('list'), topic, limit };
    const response = await context.var.cluster.call('any', manageDelayedRecords, request, { timeoutMs });
    requireSuccess(response.errorCode, `topic ${topic}`, 'Read', response.errorMessage);
    return { records: response.records.map(describe), total: response.total < 0 ? null : response.total };
  });
  serve(app, delayedRoutes.deliver, ({ context, name }) =>
    takeOut(context.var.cluster, 'deliver', name('topic'), name('id')),
  );
  serve(app, delayedRoutes.delete, ({ context, name }) =>
    takeOut(context.var.cluster, 'delete', name('topic'), name('id')),
  );
}

function describe({
  queue,
  offset,
  dueMs,
  partition,
  batch,
}: {
  readonly queue: number;
  readonly offset: number;
  readonly dueMs: number;
  readonly partition: number;
  readonly batch: Uint8Array;
}): DelayedRecord {
  const [record] = decodeRecords(batch);
  const key = contentOf(record?.key ?? null, previewBytes);
  return { id: `${queue}-${offset}`, dueMs, partition, key, value: contentOf(record?.value ?? null, previewBytes) };
}

async function takeOut(cluster: ClusterClient, name: DelayedRecordAction, topic: string, id: string): Promise<void> {
  const [, queue, offset] = /^(\d{1,5})-(\d{1,15})$/.exec(id) ?? [];
  if (queue === undefined)
    throw new ConsoleError(400, 'INVALID_REQUEST', `the id is ${id}; it must have the form 3-1042`);
  const request = { action: delayedRecordActions.indexOf(name), topic, queue: Number(queue), offset: Number(offset) };
  const { errorCode, errorMessage } = await cluster.call('any', manageDelayedRecords, request, { timeoutMs });
  requireSuccess(errorCode, `record ${id}`, name === 'delete' ? 'Delete' : 'Write', errorMessage);
}
