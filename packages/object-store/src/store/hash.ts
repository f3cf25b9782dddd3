import { createHash } from 'node:crypto';
import { type Clock, createTurns } from '@streambus/runtime';

const hashedAtOnce = 1024 * 1024;

/** Hashes a large buffer in slices, so that the event loop is not blocked. Returns hex. */
export async function hashInTurns(
  bytes: Uint8Array,
  clock: Clock,
  algorithm: 'md5' | 'sha256' = 'sha256',
): Promise<string> {
  const hash = createHash(algorithm);
  const turns = createTurns(clock, undefined, 1);
  for (let at = 0; at < bytes.length; at += hashedAtOnce) {
    if (at > 0 && turns.isOver()) await turns.next();
    hash.update(bytes.subarray(at, at + hashedAtOnce));
  }
  return hash.digest('hex');
}
