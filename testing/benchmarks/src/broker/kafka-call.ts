import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import {
  type Api,
  apis,
  compressionTypes,
  createCompression,
  decodeResponse,
  decodeResponseHeader,
  encodeRecordBatch,
  encodeRequest,
  type RequestInputOf,
  type ResponseOf,
} from '@streambus/kafka';
import type { Random } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { connectKafka } from '@streambus-testing/harness';
import type { Shape } from './plan.ts';

/** The versions that the raw client speaks: what librdkafka 2 speaks. */
export const produceVersion = 9;
export const fetchVersion = 11;

/** Where a broker listens: a port of this machine, or `host:port`. */
export type BrokerAddress = number | string;

/** Connects to a broker. */
export async function connectTo(address: BrokerAddress): Promise<Socket> {
  const [, host = '127.0.0.1', port = address] = /^(.*):(\d+)$/.exec(`${address}`) ?? [];
  const socket = connect({ host, port: Number(port), noDelay: true });
  await once(socket, 'connect');
  return socket;
}

/** One request on a connection of its own. */
export async function callBroker<A extends Api>(
  address: BrokerAddress,
  api: A,
  version: number,
  request: RequestInputOf<A>,
): Promise<ResponseOf<A>> {
  using client = await connectKafka(address);
  return await client.call(api, version, request);
}

/** A request as it is sent. */
export function requestFrame<A extends Api>(api: A, version: number, request: RequestInputOf<A>): Buffer {
  return Buffer.concat(encodeRequest(api, version, { correlationId: 1, clientId: 'bench' }, request));
}

/** Creates a topic with one replica. */
export async function createTopic(port: number, name: string, numPartitions = 1): Promise<void> {
  const topic = { name, numPartitions, replicationFactor: 1, assignments: [], configs: [] };
  const { topics } = await callBroker(port, apis.createTopics, 5, { topics: [topic] });
  const errorCode = topics[0]?.errorCode ?? -1;
  if (errorCode !== 0) throw new Error(`topic ${name} cannot be created: error ${errorCode}`);
}

/** Removes a topic, and its bytes from the disk. */
export async function deleteTopic(port: number, name: string): Promise<void> {
  await callBroker(port, apis.deleteTopics, 4, { topicNames: [name], timeoutMs: 10_000 });
}

const compression = createCompression();
await Promise.all(compressionTypes.map((type) => compression.load(type)));

/** The record batch of a shape. */
export function batchOf({ recordBytes, recordsPerBatch, compression: type = 'none' }: Shape): Uint8Array {
  const codec = type === 'none' ? undefined : compression.loaded(type);
  const random = createSeededRandom(1);
  const records = Array.from({ length: recordsPerBatch }, (_, index) => ({
    value: codec === undefined ? Buffer.alloc(recordBytes, `record ${index} `) : textOf(recordBytes, random),
  }));
  return encodeRecordBatch(records, { timestamp: Date.now(), ...(codec && { codec }) });
}

/** JSON with few names and many numbers: a fifth of it is left when it is compressed. */
function textOf(bytes: number, random: Random): string {
  const names = ['customer', 'total', 'item', 'quantity', 'city', 'created', 'state'];
  let text = '{';
  while (text.length < bytes) text += `"${names[random.below(names.length)]}":${random.below(10_000)},`;
  return text.slice(0, bytes);
}

/** The Produce request of a shape: the same bytes each time it is sent. */
export function produceFrame(topic: string, shape: Shape): Buffer {
  const partitionData = [{ index: 0, records: batchOf(shape) }];
  return requestFrame(apis.produce, produceVersion, {
    acks: -1,
    timeoutMs: 30_000,
    topicData: [{ name: topic, partitionData }],
  });
}

/** The response to a Produce request, and where its records went. */
export function producedAt(frame: Uint8Array): number {
  const { bodyStart } = decodeResponseHeader(apis.produce, produceVersion, frame);
  const { responses } = decodeResponse(apis.produce, produceVersion, frame, bodyStart);
  const response = responses[0]?.partitionResponses[0];
  if (response?.errorCode !== 0) throw new Error(`a Produce request was refused: error ${response?.errorCode}`);
  return response.baseOffset;
}
