import { constants, mkdirSync, openSync, write, writeFileSync, writeSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { nativeCrc32c } from '@streambus/runtime/crc32c';

/**
 * A lower bound for the produce path in Node: one pass per request, one synced write per group of requests, and no
 * promises. Unlike `bare-server.ts`, it checks batches, assigns offsets and writes a file for each partition.
 * It has no recovery, replication or fetch, and reads only Produce v7 with one partition of one topic.
 *
 * `flat-pipeline.ts DIRECTORY PARTITIONS`
 */
const [directory = '', partitionCount = '1'] = process.argv.slice(2);
if (nativeCrc32c === undefined) throw new Error('@node-rs/crc32 is not installed');
const crc32c = nativeCrc32c;

interface Client {
  readonly socket: Socket;
  /** Responses that wait for the next write. */
  readonly responses: Buffer;
  length: number;
}

/** The batches of one write to the journal. */
interface Group {
  readonly bytes: Buffer;
  length: number;
  readonly clients: Client[];
}

const journalBytes = 32 * 2 ** 20;
const blockBytes = 4096;
const bufferBytes = 64 * 1024;
/** Positions in a record batch. */
const batchAt = { crc: 17, attributes: 21, recordCount: 57, records: 61 } as const;
/** The error code, three 64-bit fields and the throttle time, which end a response. */
const responseTailBytes = 30;

mkdirSync(directory, { recursive: true });
// The journal's blocks exist, so that a write does not commit the file system's own journal too.
writeFileSync(`${directory}/journal`, Buffer.alloc(journalBytes), { flush: true });
const journal = openSync(`${directory}/journal`, constants.O_WRONLY | constants.O_DSYNC);
const partitions = Array.from({ length: Number(partitionCount) }, (_, index) => ({
  file: openSync(`${directory}/partition-${index}`, 'a'),
  endOffset: 0,
  pending: Buffer.allocUnsafeSlow(bufferBytes),
  pendingBytes: 0,
}));
const createGroup = (): Group => ({ bytes: Buffer.allocUnsafeSlow(journalBytes / 2), length: 0, clients: [] });
let [open, spare] = [createGroup(), createGroup()];
let isWriting = false;
let position = 0;

const server = createServer({ noDelay: true }, (socket) => {
  const client = { socket, responses: Buffer.allocUnsafeSlow(bufferBytes), length: 0 };
  let rest: Buffer | undefined;
  socket.on('error', () => socket.destroy());
  socket.on('data', (chunk: Buffer) => {
    const data = rest === undefined ? chunk : Buffer.concat([rest, chunk]);
    let at = 0;
    for (; at + 4 <= data.length && at + 4 + data.readInt32BE(at) <= data.length; at += 4 + data.readInt32BE(at))
      produce(client, data, at + 4);
    rest = at < data.length ? data.subarray(at) : undefined;
  });
});
server.listen(0, '127.0.0.1', () => console.log((server.address() as AddressInfo).port));
process.stdin.resume().on('end', () => process.exit(0));

function produce(client: Client, data: Buffer, headerAt: number): void {
  // The client id is followed by a null transactional id, acks, the timeout and the number of topics.
  const topicAt = headerAt + 10 + data.readInt16BE(headerAt + 8) + 12;
  const indexAt = topicAt + 2 + data.readInt16BE(topicAt) + 4;
  const batch = data.subarray(indexAt + 8, indexAt + 8 + data.readInt32BE(indexAt + 4));
  const baseOffset = append(data.readInt32BE(indexAt), batch);

  if (client.length === 0) open.clients.push(client);
  const { responses, length: start } = client;
  let at = responses.writeInt32BE(data.readInt32BE(headerAt + 4), start + 4);
  // The number of topics, the name, the number of partitions and the index are those of the request.
  at += data.copy(responses, at, topicAt - 4, indexAt + 4);
  client.length = at + responseTailBytes;
  responses.fill(0, at, client.length).writeUInt32BE(baseOffset, at + 6);
  responses.writeInt32BE(client.length - start - 4, start);
  if (isWriting) return;
  isWriting = true;
  setImmediate(commit);
}

/** Copies a batch into its partition's buffer and the open group, and returns its base offset. */
function append(index: number, batch: Buffer): number {
  const partition = partitions[index];
  if (partition === undefined) throw new Error(`there is no partition ${index}`);
  const baseOffset = partition.endOffset;
  partition.endOffset += checkBatch(batch);
  batch.writeUInt32BE(baseOffset, 4);
  if (partition.pendingBytes + batch.length > bufferBytes) {
    writeSync(partition.file, partition.pending, 0, partition.pendingBytes);
    partition.pendingBytes = 0;
  }
  partition.pending.set(batch, partition.pendingBytes);
  partition.pendingBytes += batch.length;
  open.bytes.writeUInt32BE(index, open.length + 4);
  open.bytes.set(batch, open.length + 8);
  open.length += 8 + batch.length;
  return baseOffset;
}

/** Returns the number of records. */
function checkBatch(batch: Buffer): number {
  if (crc32c(batch.subarray(batchAt.attributes)) !== batch.readUInt32BE(batchAt.crc))
    throw new Error('a batch has a wrong checksum');
  const records = batch.readInt32BE(batchAt.recordCount);
  let at: number = batchAt.records;
  for (let record = 0; record < records; record++) {
    let zigzagLength = 0;
    for (let shift = 0, byte = 128; byte > 127; shift += 7) {
      byte = batch[at++] ?? 0;
      zigzagLength |= (byte & 127) << shift;
    }
    at += zigzagLength >>> 1;
  }
  if (at !== batch.length) throw new Error('a batch has a wrong length');
  return records;
}

function commit(): void {
  const group = open;
  isWriting = group.length > 0;
  if (!isWriting) return;
  [open, spare] = [spare, group];
  const owed = group.clients.map((client) => {
    const bytes = Buffer.from(client.responses.subarray(0, client.length));
    client.length = 0;
    return { socket: client.socket, bytes };
  });
  const paddedBytes = Math.ceil(group.length / blockBytes) * blockBytes;
  if (position + paddedBytes > journalBytes) position = 0;
  group.bytes.writeUInt32BE(crc32c(group.bytes.subarray(4, group.length)), 0);
  write(journal, group.bytes, 0, paddedBytes, position, (error) => {
    if (error !== null) throw error;
    position += paddedBytes;
    for (const { socket, bytes } of owed) socket.write(bytes);
    group.length = 0;
    group.clients.length = 0;
    commit();
  });
}
