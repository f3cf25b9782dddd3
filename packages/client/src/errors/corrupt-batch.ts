import { ClientError } from './client-error.ts';

/** The error for a batch whose checksum does not match its bytes. */
export function corruptBatchError(
  { topic, partition }: { readonly topic: string; readonly partition: number },
  offset: number,
): ClientError {
  const place = `the batch at offset ${offset} of partition ${partition} of ${topic}`;
  return new ClientError(
    'CLIENT_CORRUPT',
    `${place} has a wrong checksum: it was corrupted on the broker's disk or in transit`,
  );
}
