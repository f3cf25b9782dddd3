import type { MetadataStateMachine } from '@streambus/metadata';
import { checkArgument, is } from '@streambus/runtime';
import { encodeMetadataAnswer } from './metadata-answers.ts';
import { decodeMetadataCommand } from './metadata-commands.ts';
import { encodeMetadataStatePieces } from './metadata-state.ts';
import { MetadataStateDecoder } from './metadata-state-decoder.ts';

/**
 * A metadata state machine with encoded commands, results and snapshots. It can be used as the state machine of
 * `@streambus/raft-node`.
 */
export interface MetadataLogStateMachine {
  /**
   * Applies a command and returns the result.
   *
   * @throws CodecError for bytes that this version cannot decode. The replica must stop then, because it would differ
   *   from the others if it continued
   */
  apply(entry: { readonly data: Uint8Array }): Uint8Array;
  /** Captures the present state. Its pieces may be read later. */
  snapshot(): Iterable<Uint8Array>;
  /** Replaces the state by a snapshot. @throws CodecError; the state is unchanged then */
  restore(snapshot: Uint8Array): void;
  /**
   * Starts to replace the state by a snapshot that arrives in pieces. They may have any size, as long as they have the
   * bytes of {@link snapshot} in order. Each piece is decoded and checked at once, so that the work is spread over the
   * calls. The state changes only when the restore is finished.
   */
  beginRestore(): MetadataLogRestore;
}

export interface MetadataLogRestore {
  /** Adds the next piece, which is not kept. @throws CodecError; the restore has failed then */
  add(piece: Uint8Array): void;
  /** Call this after the last piece. @throws CodecError; the state is unchanged then */
  finish(): void;
}

export function createMetadataLogStateMachine(machine: MetadataStateMachine): MetadataLogStateMachine {
  checkArgument('machine', machine, is.withMethods('a MetadataStateMachine', 'apply', 'beginRestore'));
  const beginRestore = (): MetadataLogRestore => {
    const restore = machine.beginRestore();
    const decoder = new MetadataStateDecoder(restore);
    return {
      add: (piece) => decoder.add(piece),
      finish() {
        decoder.end();
        restore.finish();
      },
    };
  };
  const properties = { isPersistent: false, hasImmutableSnapshots: true };
  return {
    ...properties,
    apply: ({ data }) => encodeMetadataAnswer(machine.apply(decodeMetadataCommand(data))),
    snapshot: () => encodeMetadataStatePieces(machine.snapshot()),
    restore(snapshot) {
      const restore = beginRestore();
      restore.add(snapshot);
      restore.finish();
    },
    beginRestore,
  };
}
