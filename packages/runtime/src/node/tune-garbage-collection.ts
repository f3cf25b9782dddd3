import { allowForcedCollection } from './forced-collection.ts';
import { collectBuffersEarly } from './young-buffers.ts';
import { keepYoungGenerationSmall } from './young-generation.ts';

/**
 * Tunes V8 for a server that moves many buffers: short pauses and few full collections, at the cost of a heap that may
 * grow to five times its live size. It affects the whole process, so only a program's entry point should call it. No
 * library does.
 */
export function tuneGarbageCollection(): void {
  keepYoungGenerationSmall();
  allowForcedCollection();
  collectBuffersEarly();
}
