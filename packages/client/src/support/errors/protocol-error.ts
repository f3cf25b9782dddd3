import { errorByCode, errorCodes } from '@streambus/kafka';
import type { Outcome } from '@streambus/runtime';
import { ClientError, type ClientErrorCode } from './client-error.ts';

const codes: ReadonlyMap<number, ClientErrorCode> = new Map<number, ClientErrorCode>([
  [errorCodes.UNKNOWN_TOPIC_OR_PARTITION, 'CLIENT_TOPIC_MISSING'],
  [errorCodes.UNKNOWN_TOPIC_ID, 'CLIENT_TOPIC_MISSING'],
  [errorCodes.INVALID_TOPIC_EXCEPTION, 'CLIENT_INVALID'],
  [errorCodes.MESSAGE_TOO_LARGE, 'CLIENT_TOO_LARGE'],
  [errorCodes.RECORD_LIST_TOO_LARGE, 'CLIENT_TOO_LARGE'],
  [errorCodes.TOPIC_AUTHORIZATION_FAILED, 'CLIENT_DENIED'],
  [errorCodes.GROUP_AUTHORIZATION_FAILED, 'CLIENT_DENIED'],
  [errorCodes.CLUSTER_AUTHORIZATION_FAILED, 'CLIENT_DENIED'],
  [errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, 'CLIENT_DENIED'],
  [errorCodes.DELEGATION_TOKEN_AUTHORIZATION_FAILED, 'CLIENT_DENIED'],
  [errorCodes.SASL_AUTHENTICATION_FAILED, 'CLIENT_LOGIN'],
  [errorCodes.UNSUPPORTED_SASL_MECHANISM, 'CLIENT_LOGIN'],
  [errorCodes.UNSUPPORTED_VERSION, 'CLIENT_UNSUPPORTED'],
  [errorCodes.PRODUCER_FENCED, 'CLIENT_FENCED'],
  [errorCodes.FENCED_INSTANCE_ID, 'CLIENT_FENCED'],
  [errorCodes.REQUEST_TIMED_OUT, 'CLIENT_TIMEOUT'],
]);

/** After these errors, the broker may have started the operation without finishing it in time. */
const unknownOutcomes: ReadonlySet<number> = new Set([
  errorCodes.REQUEST_TIMED_OUT,
  errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  errorCodes.UNKNOWN_SERVER_ERROR,
]);

/** Whether a failed request with this error may have taken effect. */
export function outcomeOf(kafkaCode: number): Outcome {
  return unknownOutcomes.has(kafkaCode) ? 'unknown' : 'rejected';
}

/**
 * Converts an error code of a response.
 *
 * @param what - what failed and with what, such as `cannot create the topic orders`
 * @param detail - the message of the broker, if it sent one
 */
export function protocolError(what: string, kafkaCode: number, detail?: string | null): ClientError {
  const known = errorByCode(kafkaCode);
  const name = known?.name ?? `error ${kafkaCode}`;
  const explanation = detail ? detail : (known?.message ?? 'This client does not know the error.');
  return new ClientError(codes.get(kafkaCode) ?? 'CLIENT_REFUSED', `${what}: ${name}: ${explanation}`, {
    kafkaCode,
    kafkaMessage: detail || undefined,
    outcome: outcomeOf(kafkaCode),
    retriable: known?.retriable ?? false,
  });
}
