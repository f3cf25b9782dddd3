import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { batchBytes, batchHeaderBytes } from '@streambus/kafka';

/** The newest segment of a partition as it lies on the disk. */
export interface SegmentFile {
  readonly path: string;
  readonly bytes: Buffer;
  /** Where its batches end, in order. */
  readonly batchEnds: readonly number[];
  /** What the log's checkpoint says to be durable of it. */
  readonly durableBytes: number;
}

/** Where a broker keeps a partition. */
export async function partitionDirectory(dataDir: string, topic: string, partition: number): Promise<string> {
  const [topicId = ''] = await readdir(join(dataDir, 'topics', topic));
  return join(dataDir, 'topics', topic, topicId, String(partition));
}

/** Reads the newest segment of a partition of a broker that is not running. */
export async function newestSegment(dataDir: string, topic: string, partition: number): Promise<SegmentFile> {
  const directory = await partitionDirectory(dataDir, topic, partition);
  const name = (await readdir(directory))
    .filter((file) => file.endsWith('.log'))
    .toSorted()
    .at(-1);
  if (name === undefined) throw new Error(`${directory} has no segment`);
  const path = join(directory, name);
  const bytes = await readFile(path);
  return {
    path,
    bytes,
    batchEnds: batchEndsOf(bytes),
    durableBytes: await durableBytesOf(directory, Number.parseInt(name, 10)),
  };
}

function batchEndsOf(bytes: Buffer): number[] {
  const ends: number[] = [];
  for (let at = 0; at + batchHeaderBytes <= bytes.length;) {
    at += batchBytes(bytes, at);
    if (at > bytes.length) break;
    ends.push(at);
  }
  return ends;
}

interface Checkpoint {
  readonly segments: readonly { readonly baseOffset: number; readonly sizeBytes: number }[];
}

/** The checkpoint, or the mark of an orderly end that goes beyond it. Both are a line with a checksum, then JSON. */
async function durableBytesOf(directory: string, baseOffset: number): Promise<number> {
  const [checksum, saved] = await linesOf(join(directory, 'log-checkpoint'));
  if (saved === undefined) return 0;
  const [, closed = '{}'] = await linesOf(join(directory, 'log-closed'));
  const { after, checkpoint } = JSON.parse(closed) as { after?: string; checkpoint?: Checkpoint };
  const holds = after === checksum && checkpoint !== undefined;
  const { segments } = holds ? checkpoint : (JSON.parse(saved) as Checkpoint);
  return segments.find((segment) => segment.baseOffset === baseOffset)?.sizeBytes ?? 0;
}

async function linesOf(path: string): Promise<readonly string[]> {
  const text = await readFile(path, 'utf8').catch(() => undefined);
  return text?.split('\n') ?? [];
}
