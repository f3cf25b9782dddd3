import type { RecordProcessor } from '@streambus/kafka';

/**
 * Calls `use` with the decompressed records of a batch. If they are large, other large batches wait until it has
 * settled, so it must not wait for one itself.
 */
export async function withDecompressed<Result>(
  processor: RecordProcessor,
  batch: Uint8Array,
  use: (section: Uint8Array) => Promise<Result>,
): Promise<Result> {
  const released = Promise.withResolvers<void>();
  try {
    return await use(await processor.decompress(batch, released.promise));
  } finally {
    released.resolve();
  }
}
