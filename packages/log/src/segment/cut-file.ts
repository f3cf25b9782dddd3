import type { DiskFile } from '@streambus/runtime';
import type { LogContext } from '../context/log-context.ts';
import type { Segment } from './segment.ts';

/** Suffix of the file that will replace a segment. Recovery removes what a crash has left. */
export const replacementSuffix = '.log.tmp';

const copiedAtOnceBytes = 1024 * 1024;

/**
 * Durably truncates a segment file.
 *
 * The kernel may still be sending pages of the file to a socket, and would send whatever is written there next. Such a
 * file is replaced by a truncated copy, and the old one stays open until its readers are done. This is rare: readers
 * get only committed frames, which only an unclean election truncates.
 */
export async function cutFile(context: LogContext, segment: Segment, sizeBytes: number): Promise<void> {
  const { disk, directory, resources } = context;
  const { path } = segment;
  const lease = await resources.files.acquire(path, 'write');
  try {
    if ((resources.sentEnds.get(path) ?? 0) <= sizeBytes) {
      await lease.file.truncate(sizeBytes);
      await lease.file.sync();
      return;
    }
    const replacement = path.replace(/\.log$/, replacementSuffix);
    await disk.remove(replacement);
    const copy = await disk.open(replacement, 'create');
    try {
      await copyStart(lease.file, copy, sizeBytes);
      await copy.sync();
    } finally {
      await copy.close();
    }
    // Whatever fails from here on, no later write may get the old file. It is closed after its last reader.
    await disk.rename(replacement, path).finally(() => void resources.files.forget(path));
    await disk.syncDirectory(directory);
    resources.sentEnds.delete(path);
  } finally {
    lease.release();
  }
}

async function copyStart(from: DiskFile, to: DiskFile, sizeBytes: number): Promise<void> {
  const buffer = new Uint8Array(Math.min(sizeBytes, copiedAtOnceBytes));
  for (let position = 0; position < sizeBytes; position += buffer.length) {
    const piece = buffer.subarray(0, sizeBytes - position);
    await from.read(piece, position);
    await to.write([piece], position);
  }
}
