import {
  checksummedFramePayload,
  checksummedFrames,
  encodeChecksummedFrame,
  framesIn,
  type Log,
  type LogDependencies,
  openLog,
} from '@streambus/log';
import {
  createConfState,
  createInitialSnapshot,
  emptyBytes,
  emptySnapshot,
  type HardState,
  MemoryStorage,
  nodeId,
  type Snapshot,
  type SnapshotMetadata,
} from '@streambus/raft';
import type { Disk } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';
import { readAcknowledgedEnd } from './acknowledged-end.ts';
import type { Identity } from './identity.ts';
import type { LogExtent } from './log-extent.ts';
import { decodeLogRecord, encodeLogRecord, type LogRecord } from './log-record.ts';
import { LogReplay, type ReplayedLog } from './log-replay.ts';

const segmentBytes = 8 * 1024 * 1024;
const maxFrameBytes = 64 * 1024 * 1024;
const readBytes = 4 * 1024 * 1024;

/** Opens the log of a directory and verifies all records. */
export async function openRecords(directory: string, dependencies: LogDependencies): Promise<Log> {
  const { log } = await openLog(
    // Records are not read again while the node is running.
    {
      directory: `${directory}/log`,
      format: checksummedFrames,
      segmentBytes,
      maxFrameBytes,
      verify: 'all',
      tailCacheBytes: 0,
    },
    dependencies,
  );
  return log;
}

/** Appends one record; resolves when it is durable. */
export async function appendRecord(log: Log, record: LogRecord): Promise<void> {
  const offset = log.endOffset;
  log.append(encodeChecksummedFrame({ firstOffset: offset, payload: [encodeLogRecord(record)] }));
  await log.whenDurable(offset + 1);
}

/** @throws RaftNodeError `RAFT_NODE_STORAGE_DAMAGED` when the log lacks records that were acknowledged */
export async function assertComplete(log: Log, disk: Disk, endPath: string): Promise<void> {
  const acknowledged = await readAcknowledgedEnd(disk, endPath);
  if (acknowledged === undefined || acknowledged <= log.endOffset) return;
  const what = acknowledged === log.endOffset + 1 ? 'the newest one is missing' : 'the newest ones are missing';
  throw damaged(log, log.endOffset, `had ${acknowledged} records, and ${what}`);
}

/** The log and the hard state as the core reads them. */
export interface StoredView {
  readonly view: MemoryStorage;
  readonly extent: LogExtent;
  /** Entries after the snapshot. */
  readonly entryCount: number;
}

/** Reads the log after the snapshot. */
export async function readView(
  log: Log,
  identity: Identity,
  newest: SnapshotMetadata | undefined,
): Promise<StoredView> {
  const begin = beginning(identity, newest);
  const { entries, hardState, extent, mustReset } = await replay(log, begin.metadata);
  if (mustReset) await resetLog(log, extent, hardState, begin.metadata);
  extent.cover(begin.metadata.index);
  const view = new MemoryStorage(begin);
  view.append(entries);
  view.setHardState(hardState);
  return { view, extent, entryCount: entries.length };
}

/** The state before the log: the snapshot, or else the cluster's initial membership, or else an empty state. */
function beginning(identity: Identity, metadata: SnapshotMetadata | undefined): Snapshot {
  if (metadata !== undefined) return { data: emptyBytes, metadata };
  // A node that joins has nothing. It gets the log and the membership from the leader.
  if (identity.firstVoters.length === 0) return emptySnapshot;
  const confState = createConfState(identity.firstVoters.map(nodeId));
  const { firstAddresses: addresses } = identity;
  return createInitialSnapshot({ ...confState, ...(addresses && { addresses }) });
}

/** The error for a missing file without which the node cannot know how it voted. */
export function wiped(directory: string, what: string): RaftNodeError {
  const why = 'a node that has forgotten its votes must not vote again';
  return new RaftNodeError('RAFT_NODE_IDENTITY_MISSING', `${directory} ${what}: ${why}`, {
    file: `${directory}/identity`,
  });
}

async function replay(log: Log, base: SnapshotMetadata): Promise<ReplayedLog> {
  const replaying = new LogReplay(base);
  for (let fromOffset = log.startOffset; fromOffset < log.endOffset;) {
    // Opening the log has verified all frames.
    const { chunks, nextOffset } = await log.read({ fromOffset, maxBytes: readBytes, verify: false });
    for (const { firstOffset, bytes } of framesIn(checksummedFrames, chunks)) {
      const record = decodeLogRecord(checksummedFramePayload(bytes));
      if (record === undefined) throw damaged(log, firstOffset, 'has a record that this version cannot read');
      const fault = replaying.add(firstOffset, record, bytes.length);
      if (fault !== undefined) throw damaged(log, firstOffset, fault);
    }
    fromOffset = nextOffset;
  }
  const replayed = replaying.finish();
  const { commit } = replayed.hardState;
  const lastIndex = base.index + replayed.entries.length;
  if (commit <= lastIndex) return replayed;
  throw damaged(log, log.endOffset, `ends at entry ${lastIndex}, but ${commit} was committed`);
}

/** Completes an installation that a power failure has interrupted: marks that the log starts after the snapshot. */
async function resetLog(log: Log, extent: LogExtent, hardState: HardState, base: SnapshotMetadata): Promise<void> {
  const offset = log.endOffset;
  const record = { hardState, entries: [], beginsAfter: base };
  await appendRecord(log, record);
  extent.clear();
  extent.add(offset, base.index, encodeLogRecord(record).length);
  await log.truncatePrefix(offset);
}

function damaged(log: Log, offset: number, what: string): RaftNodeError {
  const message = `${log.directory} ${what}, at record ${offset}`;
  return new RaftNodeError('RAFT_NODE_STORAGE_DAMAGED', message, { file: log.directory });
}
