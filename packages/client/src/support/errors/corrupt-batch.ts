import { ClientError } from './client-error.ts';

/** The error for a batch whose checksum does not match its bytes, or that cannot be decoded because of `cause`. */
export function corruptBatchError(
  { topic, partition }: { readonly topic: string; readonly partition: number },
  offset: number,
  cause?: Error,
): ClientError {
  const place = `the batch at offset ${offset} of partition ${partition} of ${topic}`;
  if (cause !== undefined)
    return new ClientError('CLIENT_CORRUPT', `${place} cannot be decoded: ${cause.message}`, { cause });
  return new ClientError(
    'CLIENT_CORRUPT',
    `${place} has a wrong checksum: it was corrupted on the broker's disk or in transit`,
  );
}

export function isCorruption(thrown: unknown): boolean {
  return thrown instanceof ClientError && thrown.code === 'CLIENT_CORRUPT';
}
