import { type Clock, checkArgument, createTurns, is, runInTurns, toError } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';
import { throwIfAborted, type Wait } from './calls.ts';
import type { Tables } from './rows.ts';
import { blockBytes, SnapshotDecoder, snapshotPieces } from './snapshot.ts';

const turnMs = 5;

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
