import { errorCodes } from '@streambus/kafka';
import { ClientError } from '../errors/client-error.ts';
import { protocolError } from '../errors/protocol-error.ts';

/**
 * Errors after which the coordinator must decide whether this producer may continue (KIP-588). A producer that commits
 * while the coordinator aborts on timeout gets INVALID_TXN_STATE.
 */
const staleEpoch: ReadonlySet<string> = new Set([
  ...['INVALID_PRODUCER_EPOCH', 'INVALID_PRODUCER_ID_MAPPING', 'INVALID_TXN_STATE'],
]);

/** Converts an error code of a response to a transactional producer. @throws ClientError unless it is 0 */
export function requireSuccess(what: string, transactionalId: string, kafkaCode: number, detail?: string | null): void {
  if (kafkaCode === 0) return;
  if (kafkaCode === errorCodes.PRODUCER_FENCED) {
    const message = `cannot ${what}: another producer uses the transactional id ${transactionalId}; give each process its own`;
    throw new ClientError('CLIENT_FENCED', message, { kafkaCode });
  }
  throw protocolError(`cannot ${what}`, kafkaCode, detail);
}

/** Whether a producer may get another epoch after this error, and continue. */
export function isStale(error: unknown): boolean {
  return error instanceof ClientError && error.kafkaError !== undefined && staleEpoch.has(error.kafkaError);
}
