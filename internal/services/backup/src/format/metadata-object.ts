import { decodeMetadataState, encodeMetadataStatePieces } from '@streambus/codec';
import type { MetadataState } from '@streambus/metadata';
import { type Clock, createTurns, toError } from '@streambus/runtime';
import { BackupError } from './backup-error.ts';
import { compress, decompress } from './compression.ts';

/** Encodes the metadata of a cluster. */
export async function encodeMetadataObject(state: MetadataState, clock: Clock): Promise<Uint8Array> {
  const turns = createTurns(clock, undefined, 1);
  const pieces: Uint8Array[] = [];
  for (const piece of encodeMetadataStatePieces(state)) {
    pieces.push(piece);
    if (turns.isOver()) await turns.next();
  }
  return compress(Buffer.concat(pieces));
}

/** @throws BackupError `BACKUP_DAMAGED` */
export async function decodeMetadataObject(key: string, bytes: Uint8Array): Promise<MetadataState> {
  try {
    return decodeMetadataState(await decompress(bytes));
  } catch (thrown) {
    const message = `the object ${key} cannot be read: ${toError(thrown).message}`;
    throw new BackupError('BACKUP_DAMAGED', message, { cause: thrown });
  }
}
