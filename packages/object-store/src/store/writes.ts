import { ObjectStoreError } from './errors.ts';
import type { ObjectFacts, Upload, WriteCondition } from './object-store.ts';

/** An upload that buffers its parts in memory and writes them on completion. */
export function partsInMemory(write: (body: Uint8Array, condition?: WriteCondition) => Promise<ObjectFacts>): Upload {
  const parts: Uint8Array[] = [];
  return {
    async addPart(body) {
      parts.push(new Uint8Array(body));
    },
    async complete(condition) {
      // The parts stay after a failure, so that the call can be repeated.
      const facts = await write(Buffer.concat(parts), condition);
      parts.length = 0;
      return facts;
    },
    async abort() {
      parts.length = 0;
    },
  };
}

/** Whether a write may happen. */
export function isMet(condition: WriteCondition, found: ObjectFacts | undefined): boolean {
  return 'ifAbsent' in condition ? found === undefined : found?.etag === condition.ifEtag;
}

export function conditionFailed(key: string, location: string): ObjectStoreError {
  return new ObjectStoreError(
    'STORE_CONDITION_FAILED',
    `${key} in ${location} was not written: its condition is not met`,
  );
}
