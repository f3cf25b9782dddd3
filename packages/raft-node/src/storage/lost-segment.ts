import { type Log, parseSegmentFileName } from '@streambus/log';
import type { Disk } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';

/** @returns an error if the file of a segment with durable records is missing or too short. @throws DiskError */
export async function findLostSegment(log: Log, disk: Disk): Promise<RaftNodeError | undefined> {
  const directory = log.folder;
  // A segment that is being written has no known size.
  const isIdle = log.durableEndOffset === log.endOffset;
  const expected = log.segments
    .filter(({ baseOffset }) => baseOffset < log.durableEndOffset)
    .map(({ baseOffset, sizeBytes }) => ({ baseOffset, minBytes: isIdle ? sizeBytes : 1 }));
  const entries = (await disk.stat(directory)) === undefined ? [] : await disk.list(directory);
  for (const { baseOffset, minBytes } of expected) {
    const name = entries.find((entry) => parseSegmentFileName(entry.name)?.baseOffset === baseOffset)?.name;
    const found = name === undefined ? undefined : await disk.stat(`${directory}/${name}`);
    // A snapshot may have made the segment obsolete in the meantime.
    const isNeeded = log.segments.some((each) => each.baseOffset === baseOffset && each.endOffset > log.startOffset);
    if (!isNeeded || (found !== undefined && found.sizeBytes >= minBytes)) continue;
    const what = `the segment that starts at record ${baseOffset} was ${found === undefined ? 'deleted' : 'truncated'}`;
    return new RaftNodeError('RAFT_NODE_STORAGE_DAMAGED', `${directory}: ${what} while the node was running`, {
      file: name === undefined ? directory : `${directory}/${name}`,
    });
  }
  return undefined;
}
