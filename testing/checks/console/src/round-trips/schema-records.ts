import type { Random } from '@streambus/runtime';
import { oddName, utf8 } from './awkward-state.ts';
import { type Installation, requestJson } from './installation.ts';
import { append, createTopic, type StoredRecord, type TopicContent } from './protocol.ts';

const schema = JSON.stringify({
  type: 'record',
  name: 'Order',
  fields: [
    { name: 'item', type: 'string' },
    { name: 'count', type: 'int' },
  ],
});

/** Avro writes a number below 64 as one byte. */
export function encodeOrder(item: string, count: number): string {
  return `${String.fromCharCode(2 * utf8(item).length)}${utf8(item)}${String.fromCharCode(2 * count)}`;
}

export interface SchemaTopic {
  /** The five bytes that name the schema at the start of a value. */
  readonly prefix: string;
  /** The records as they would be with each schema id in a prefix. */
  readonly framed: TopicContent;
}

/** Creates a topic with two Avro records in partition 0. The first has its schema id in a header, the second in a prefix. */
export async function fillWithSchema(at: Installation, topic: string, random: Random): Promise<SchemaTopic> {
  const versions = `${at.registryUrl}/subjects/${topic}-value/versions`;
  // Equal schemas would share an id, and the console could choose the subject of another trip.
  await requestJson('POST', versions, { schema: schema.replace('"Order"', `"Order_${topic.replaceAll('-', '_')}"`) });
  const { id, guid }: { id: number; guid: string } = await (await requestJson('GET', `${versions}/1`)).json();
  const fromHex = (hex: string): string => Buffer.from(hex, 'hex').toString('latin1');
  const prefix = fromHex(id.toString(16).padStart(10, '0'));
  const body = encodeOrder(oddName(random), random.below(64));
  const plain: StoredRecord = { key: 'k', value: `${prefix}${body}`, headers: [['h', '1']], timestamp: Date.now() };
  const header = ['__value_schema_id', fromHex(`01${guid.replaceAll('-', '')}`)] as const;
  await createTopic(at, topic);
  await append(at, topic, [[{ ...plain, value: body, headers: [header, ...plain.headers] }, plain]]);
  return { prefix, framed: [[plain, plain], [], []] };
}
