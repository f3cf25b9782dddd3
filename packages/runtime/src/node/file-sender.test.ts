import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { DiskFile } from '../ports/disk.ts';
import type { FileRange, SendablePiece } from '../ports/file-range.ts';
import type { Connection } from '../ports/network.ts';
import { ReadOnlyFile } from '../ports/read-only-file.ts';
import { ConnectionRecorder } from '../testing/compliance/connection-recorder.ts';
import { createSeededRandom } from '../testing/seeded-random.ts';
import { createNodeDisk } from './node-disk.ts';
import { createNodeNetwork } from './node-network.ts';
import { loadedSystemCalls, whenSystemCallsAreLoaded } from './system-calls.ts';

const directory = mkdtempSync(join(tmpdir(), 'file-sender-'));
const content = randomBytes(12 * 1024 * 1024);
const path = join(directory, 'file');
writeFileSync(path, content);
afterAll(() => rmSync(directory, { recursive: true }));

await whenSystemCallsAreLoaded();
const canSendFiles = loadedSystemCalls() !== undefined;

async function connected(): Promise<{ readonly sender: Connection; readonly reader: Connection }> {
  const network = createNodeNetwork();
  const accepted = Promise.withResolvers<Connection>();
  const listener = await network.listen({ host: '127.0.0.1', port: 0 }, accepted.resolve);
  const reader = await network.connect(listener.address, { timeoutMs: 5000 });
  const sender = await accepted.promise;
  await listener.close();
  return { sender, reader };
}

/** The same file for a process that cannot send files. */
class ReadFile extends ReadOnlyFile {
  readonly #file: DiskFile;

  constructor(file: DiskFile) {
    super(file.path);
    this.#file = file;
  }

  read(target: Uint8Array, position: number): Promise<number> {
    return this.#file.read(target, position);
  }

  size(): Promise<number> {
    return this.#file.size();
  }

  close(): Promise<void> {
    return this.#file.close();
  }
}

function bytesOf(piece: SendablePiece): Uint8Array {
  if (piece instanceof Uint8Array) return piece;
  return content.subarray(piece.position, piece.position + piece.length);
}

describe.each([
  { how: 'sent by the system (needs Linux and koffi)', wrap: (file: DiskFile) => file, isSkipped: !canSendFiles },
  { how: 'read and written', wrap: (file: DiskFile) => new ReadFile(file), isSkipped: false },
])('parts of files, $how', ({ wrap, isSkipped }) => {
  it.skipIf(isSkipped)('arrive whole and in order between other bytes, also at a reader that pauses', async () => {
    const { sender, reader } = await connected();
    const file = await createNodeDisk().open(path, 'read');
    const random = createSeededRandom(7);
    new ConnectionRecorder(sender);
    const record = new ConnectionRecorder(reader);
    const written: Uint8Array[] = [];
    const sent = new Set<number>();
    for (let index = 0; index < 12; index++) {
      const length = 1 + random.below(4_000_000);
      const range: FileRange = { file: wrap(file), position: random.below(content.length - length), length };
      const pieces = [Buffer.from(`response ${index}`), range, ...(index % 2 === 0 ? [randomBytes(20_000)] : [])];
      written.push(...pieces.map(bytesOf));
      sender.write(pieces, () => sent.add(index));
      if (index % 3 === 0) reader.pause();
      else reader.resume();
    }
    sender.end();
    expect(sender.write([Buffer.from('too late')])).toBe(false);
    reader.resume();
    await record.untilHeard('end');
    expect(Buffer.concat(written).equals(record.received)).toBe(true);
    expect(sent.size).toBe(12);
    expect(sender.queuedBytes).toBe(0);
    reader.end();
    await file.close();
  });

  it.skipIf(isSkipped)('hold the writer back and take no memory', async () => {
    const { sender, reader } = await connected();
    const file = wrap(await createNodeDisk().open(path, 'read'));
    const writer = new ConnectionRecorder(sender, { hearsEnd: false });
    const record = new ConnectionRecorder(reader);
    reader.pause();
    let written = 0;
    do written += content.length;
    while (sender.write([{ file, position: 0, length: content.length }]));
    expect(sender.queuedBytes).toBeLessThan(1024 * 1024);
    reader.resume();
    await writer.untilHeard('drain');
    await record.until(() => record.received.length === written);
    reader.destroy();
    await writer.untilHeard('close');
  });

  it.skipIf(isSkipped)('wait for bytes that were written before', async () => {
    const { sender, reader } = await connected();
    const file = wrap(await createNodeDisk().open(path, 'read'));
    new ConnectionRecorder(sender);
    const record = new ConnectionRecorder(reader);
    sender.write([content]);
    expect(sender.queuedBytes).toBeGreaterThan(0);
    sender.write([{ file, position: 10, length: 100_000 }]);
    sender.end();
    await record.untilHeard('end');
    expect(Buffer.concat([content, content.subarray(10, 100_010)]).equals(record.received)).toBe(true);
    reader.end();
    await file.close();
  });

  it.skipIf(isSkipped)('end with the connection when the reader is gone', async () => {
    const { sender, reader } = await connected();
    const file = wrap(await createNodeDisk().open(path, 'read'));
    const writer = new ConnectionRecorder(sender);
    new ConnectionRecorder(reader);
    reader.pause();
    for (let round = 0; round < 3; round++) sender.write([{ file, position: 0, length: content.length }]);
    reader.destroy();
    await writer.untilHeard('close');
    expect(sender.write([{ file, position: 0, length: 10 }])).toBe(false);
    await file.close();
  });

  it.skipIf(isSkipped)('close the connection when the file is shorter than its reader was told', async () => {
    const { sender, reader } = await connected();
    const file = wrap(await createNodeDisk().open(path, 'read'));
    const writer = new ConnectionRecorder(sender);
    const record = new ConnectionRecorder(reader);
    sender.write([{ file, position: content.length - 100_000, length: 200_000 }]);
    await writer.untilHeard('close');
    await record.untilHeard('end');
    expect(record.received.length).toBeLessThanOrEqual(100_000);
    await file.close();
  });
});

it.skipIf(!canSendFiles)('a file is sendable where it is in the page cache (needs Linux and koffi)', async () => {
  const file = await createNodeDisk().open(path, 'read');
  expect(file.isSendable?.(4097, 1_000_000)).toBe(true);
  expect(file.isSendable?.(content.length - 10, 1_000_000)).toBe(false);
  await file.close();
  expect(file.isSendable?.(0, 10)).toBeUndefined();
});
