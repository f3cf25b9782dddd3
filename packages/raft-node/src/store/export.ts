import { type Clock, checkArgument, createTurns, is, runInTurns, toError } from '@streambus/runtime';
import type { RaftNode } from '../api/raft-node.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { initialIndex } from '../membership/founding-guard.ts';
import { throwIfAborted, type Wait } from './calls.ts';
import type { Tables } from './rows.ts';
import { blockBytes, SnapshotDecoder, snapshotPieces } from './snapshot.ts';

const turnMs = 5;

/** A new or wiped node has no state, which must not pass for the backup of an empty store. */
export function tablesToExport(node: RaftNode, tables: Tables): Tables {
  if (tables.size > 0) return tables;
  const { nodeId, applied, members, failure } = node.status();
  // The first membership comes from the node's options, so it does not show that another node was ever reached.
  const hasJoined = applied > initialIndex || (members.voters.length === 1 && members.voters[0] === nodeId);
  if (hasJoined && failure?.code !== 'RAFT_NODE_IDENTITY_MISSING') return tables;
  const message = 'this node has not received the state of its cluster; export from another node';
  throw new RaftNodeError('RAFT_NODE_NOT_CAUGHT_UP', message, { retriable: failure === undefined, cause: failure });
}

/** An export is a snapshot in one array. It is encoded, and then joined, in many turns of the event loop. */
export function exportTables(tables: Tables, clock: Clock, wait: Wait): Promise<Uint8Array> {
  return runInTurns(clock, exportSteps(tables), () => throwIfAborted(wait));
}

function* exportSteps(tables: Tables): Generator<void, Uint8Array> {
  const pieces: Uint8Array[] = [];
  for (const piece of snapshotPieces(tables)) {
    pieces.push(piece);
    yield;
  }
  const bytes = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, 0));
  let position = 0;
  for (const piece of pieces) {
    bytes.set(piece, position);
    position += piece.length;
    yield;
  }
  return bytes;
}

/** The same bytes, encoded on demand. A consumer that never waits still leaves turns to other work. */
export function streamTables(tables: Tables, clock: Clock, signal: AbortSignal | undefined): AsyncIterable<Uint8Array> {
  const wait = signal === undefined ? {} : { signal };
  throwIfAborted(wait);
  return {
    async *[Symbol.asyncIterator]() {
      const turns = createTurns(clock, turnMs, 1);
      for (const piece of snapshotPieces(tables)) {
        throwIfAborted(wait);
        yield piece;
        if (turns.isOver()) await turns.next();
      }
    },
  };
}

type ExportPieces = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

/** @throws RaftNodeError `RAFT_NODE_EXPORT_INVALID`, also if the pieces cannot be read */
export async function importTables(pieces: ExportPieces, clock: Clock): Promise<Tables> {
  const decoder = new SnapshotDecoder();
  const turns = createTurns(clock, turnMs, 1);
  try {
    for await (const piece of pieces) {
      checkArgument('a piece of state', piece, is.bytes);
      for (let at = 0; at < piece.length; at += blockBytes) {
        // A copy, because the decoder keeps an incomplete block, and the source may reuse its buffer.
        decoder.add(Buffer.from(piece.subarray(at, at + blockBytes)));
        if (turns.isOver()) await turns.next();
      }
    }
    return decoder.finish();
  } catch (cause) {
    throw new RaftNodeError('RAFT_NODE_EXPORT_INVALID', `cannot use the export: ${toError(cause).message}`, { cause });
  }
}
