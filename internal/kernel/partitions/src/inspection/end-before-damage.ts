import { batchLastOffset } from '@streambus/kafka';
import type { LogDamage } from '@streambus/log';
import type { Disk } from '@streambus/runtime';

const readBytes = 256 * 1024;
const headerBytes = 61;
/** A batch begins with its base offset and its length, which counts the bytes after these two fields. */
const [lengthAt, prefixBytes] = [8, 12];

/** Where a log ends once a start has moved its damaged part away; null if the damage is not in a segment. */
export async function endBeforeDamage(disk: Disk, { file: path, position }: LogDamage): Promise<number | null> {
  if (path === undefined) return 0;
  const [, baseOffset] = /(\d{20})\.[^/]*$/.exec(path) ?? [];
  if (baseOffset === undefined) return null;
  let endOffset = Number(baseOffset);
  if (position === 0 || !path.endsWith('.log')) return endOffset;
  const file = await disk.open(path, 'read');
  try {
    const buffer = Buffer.alloc(readBytes);
    let rest = buffer.subarray(0, 0);
    for (let at = 0; at + headerBytes <= position;) {
      if (rest.length < headerBytes) rest = buffer.subarray(0, await file.read(buffer, at));
      const sizeBytes = rest.length < headerBytes ? 0 : prefixBytes + rest.readInt32BE(lengthAt);
      at += sizeBytes;
      if (sizeBytes < headerBytes || at > position) break;
      endOffset = batchLastOffset(rest) + 1;
      rest = rest.subarray(sizeBytes);
    }
    return endOffset;
  } finally {
    await file.close();
  }
}
