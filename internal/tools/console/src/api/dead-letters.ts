import {
  ClientError,
  deadLetterPrefix,
  describeConfig,
  isReplayedHeader,
  receiptTopicOf,
} from '@streambus/client/admin';
import { createRecordProcessor } from '@streambus/kafka';
import { toError } from '@streambus/runtime';
import type { z } from 'zod';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { ConsoleError, failAs, fromClientError } from '../http/console-error.ts';
import type { ConsoleApp, ConsoleContext } from '../http/environment.ts';
import { defineRoute, serve } from '../http/route.ts';
import { findTopic } from '../operations/partitions.ts';
import { produceRecord } from '../records/produce-record.ts';
import { ReceiptIndex } from '../records/receipt-index.ts';
import { type ReceiptPorts, Receipts } from '../records/receipts.ts';
import { searchRecords } from '../records/search-records.ts';
import {
  type DeadLetterPosition,
  letterDismissal,
  letterPositions,
  letterReplay,
  letterStates,
} from '../schemas/dead-letters.ts';
import { type ProducedRecord, producedRecord, recordSearch } from '../schemas/records.ts';
import type { RecordPorts } from './records.ts';

export const deadLetterRoutes = {
  states: defineRoute({
    method: 'POST',
    path: '/topics/:topic/dead-letters/states',
    body: letterPositions,
    result: letterStates,
    summary: 'Reads from the receipts in `TOPIC.replayed` whether dead letters were replayed or dismissed.',
  }),
  replay: defineRoute({
    method: 'POST',
    path: '/topics/:topic/dead-letters/replay',
    body: letterReplay,
    result: producedRecord,
    summary:
      'Sends a dead letter back, and writes its receipt. The errors `ALREADY_RESOLVED`, `MAY_OVERWRITE` and `RECEIPTS_UNAVAILABLE` ask for `again`, `overwrite` and `withoutReceipt`. After `RECEIPT_NOT_WRITTEN`, the record was sent.',
  }),
  dismiss: defineRoute({
    method: 'POST',
    path: '/topics/:topic/dead-letters/dismiss',
    body: letterDismissal,
    summary: 'Marks a dead letter so that replays skip it. Fails with `ALREADY_RESOLVED` if it was replayed.',
  }),
} as const;

export function addDeadLetterRoutes(app: ConsoleApp, { clock, random, compression }: RecordPorts): void {
  const ports = { clock, random, processor: createRecordProcessor(compression), index: new ReceiptIndex() };
  // Two requests for one dead letter would both find it without a receipt.
  const busy = new Set<string>();
  const lock = (topic: string, { partition, offset }: DeadLetterPosition): Disposable => {
    const name = `${topic}-${partition}@${offset}`;
    if (busy.has(name))
      throw new ConsoleError(409, 'IN_PROGRESS', `another request is replaying or dismissing ${name}`);
    busy.add(name);
    return { [Symbol.dispose]: () => void busy.delete(name) };
  };
  serve(app, deadLetterRoutes.states, async ({ context, body, name }) => {
    await findTopic(context.var.cluster, name('topic'), 'Read');
    const resolutions = await new Receipts(context, ports, name('topic')).read(body.letters);
    return { states: resolutions.map((resolution) => resolution ?? ('pending' as const)) };
  });
  serve(app, deadLetterRoutes.replay, async ({ context, body, name }) => {
    if ((await readSource(context.var.cluster, ports, name('topic'), body.letter)) !== body.source)
      throw new ConsoleError(400, 'INVALID_REQUEST', `this record is not a dead letter of ${body.source}`);
    using _lock = lock(name('topic'), body.letter);
    return await replay(context, ports, name('topic'), body);
  });
  serve(app, deadLetterRoutes.dismiss, async ({ context, body: { letter }, name }) => {
    if ((await readSource(context.var.cluster, ports, name('topic'), letter)) === undefined)
      throw new ConsoleError(400, 'INVALID_REQUEST', 'this record is not a dead letter');
    using _lock = lock(name('topic'), letter);
    const receipts = new Receipts(context, ports, name('topic'));
    await receipts.prepare();
    const [resolution] = await receipts.read([letter]);
    if (resolution === 'replayed') throw alreadyResolved(resolution);
    await receipts.add([letter], 'dismissed');
  });
}

async function replay(
  context: ConsoleContext,
  ports: ReceiptPorts,
  topic: string,
  { letter, source, record, again, overwrite, withoutReceipt }: z.infer<typeof letterReplay>,
): Promise<ProducedRecord> {
  const receipts = withoutReceipt ? undefined : new Receipts(context, ports, topic);
  if (receipts !== undefined) {
    const refuse = refuseAs('RECEIPTS_UNAVAILABLE', `cannot use the receipts in ${receiptTopicOf(topic)}`);
    await receipts.prepare().catch(refuse);
    const [resolution] = await receipts.read([letter]).catch(refuse);
    if (resolution !== undefined && !again) throw alreadyResolved(resolution);
  }
  if (!overwrite) await refuseCompacted(context.var.cluster, source);
  const headers = record.headers.filter(({ name }) => isReplayedHeader(name));
  const produced = await produceRecord(context, ports, source, { ...record, headers }, { refusesDuplicate: true });
  await receipts?.add([letter], 'replayed').catch((thrown: unknown) => {
    const message = `the record was sent to ${source}, but its receipt may be missing (${toError(thrown).message}); dismiss the dead letter, so that no replay sends it again`;
    throw new ConsoleError(409, 'RECEIPT_NOT_WRITTEN', message);
  });
  return produced;
}

/** @returns the topic in which a dead letter failed; undefined for any other record */
async function readSource(
  cluster: ClusterClient,
  ports: ReceiptPorts,
  topic: string,
  { partition, offset, timeMs }: DeadLetterPosition,
): Promise<string | undefined> {
  const search = recordSearch.parse({ partitions: [partition], from: { offset }, limit: 1 });
  const { records, partitions } = await searchRecords(cluster, ports, topic, search);
  const [record] = records;
  if (partitions[0]?.endOffset === null)
    throw new ConsoleError(503, 'LEADER_NOT_AVAILABLE', `partition ${partition} of ${topic} is unavailable`);
  if (record?.offset !== offset || record.timeMs !== timeMs)
    throw new ConsoleError(
      404,
      'RECORD_NOT_FOUND',
      `partition ${partition} has no record with this time at offset ${offset}`,
    );
  return record.headers.findLast(({ name }) => name === `${deadLetterPrefix}topic`)?.value?.text;
}

async function refuseCompacted(cluster: ClusterClient, topic: string): Promise<void> {
  await findTopic(cluster, topic, 'Write');
  const [policy] = await describeConfig(cluster, 'topic', topic, { keys: ['cleanup.policy'] })
    .catch(failAs(`topic ${topic}`, 'DescribeConfigs'))
    .catch(refuseAs('MAY_OVERWRITE', 'cannot tell whether the destination is compacted'));
  if (policy?.value === 'delete') return;
  const message = `${topic} has cleanup.policy=${policy?.value}, so this record would replace newer values of its key`;
  throw new ConsoleError(409, 'MAY_OVERWRITE', message);
}

function alreadyResolved(resolution: string): ConsoleError {
  return new ConsoleError(409, 'ALREADY_RESOLVED', `this dead letter was already ${resolution}`);
}

/** A handler for `.catch()` that gives a failed check the code of the option that skips it. */
function refuseAs(code: string, problem: string): (thrown: unknown) => never {
  return (thrown) => {
    const error = thrown instanceof ClientError ? fromClientError(thrown) : thrown;
    throw error instanceof ConsoleError ? new ConsoleError(error.status, code, `${problem}: ${error.message}`) : error;
  };
}
