/**
 * What only the broker needs. These names may change in any release.
 *
 * @packageDocumentation
 */

export { allowRest } from './driver/resting-ticker.ts';
export { type ReplayedDirectory, replayDirectory } from './start/replay-directory.ts';
