import { ClientError } from '@streambus/client/parts';
import { type ErrorName, errorByCode, errorCodes } from '@streambus/kafka';
import { isError, toError } from '@streambus/runtime';
import {
  KafkaJSConnectionError,
  KafkaJSError,
  KafkaJSNonRetriableError,
  KafkaJSNumberOfRetriesExceeded,
  KafkaJSProtocolError,
  KafkaJSRequestTimeoutError,
} from './errors.ts';
import { KafkaJSSASLAuthenticationError } from './state-errors.ts';

/** kafkajs uses older names for these error codes. */
const olderNames: { readonly [Name in ErrorName]?: string } = {
  UNKNOWN_SERVER_ERROR: 'UNKNOWN',
  NOT_LEADER_OR_FOLLOWER: 'NOT_LEADER_FOR_PARTITION',
  COORDINATOR_LOAD_IN_PROGRESS: 'GROUP_LOAD_IN_PROGRESS',
  COORDINATOR_NOT_AVAILABLE: 'GROUP_COORDINATOR_NOT_AVAILABLE',
  NOT_COORDINATOR: 'NOT_COORDINATOR_FOR_GROUP',
};

/** Returns the properties that kafkajs sets on an error for a protocol error code. */
export function describeCode(
  code: number,
  detail?: string | null,
): { readonly message: string; readonly type: string; readonly code: number; readonly retriable: boolean } & Error {
  const known = errorByCode(code);
  const name = known?.name ?? 'UNKNOWN_SERVER_ERROR';
  const message = detail || known?.message || `error ${code}`;
  return { name, message, type: olderNames[name] ?? name, code, retriable: known?.retriable ?? false };
}

export function protocolErrorOf(code: number, detail?: string | null): KafkaJSProtocolError {
  return new KafkaJSProtocolError(describeCode(code, detail));
}

/** Converts an error of `@streambus/client` to the error that a kafkajs application expects. */
export function convertError(thrown: unknown): Error {
  if (!(thrown instanceof ClientError)) return toError(thrown);
  const converted = convertOne(thrown);
  // A retriable error with a cause means that the client retried until its deadline.
  const isExhausted = thrown.retriable && thrown.cause instanceof ClientError;
  return isExhausted ? new KafkaJSNumberOfRetriesExceeded(converted) : converted;
}

/** The error of requests that the client would go on retrying. */
export function exhausted(last: ClientError, timeoutMs: number): KafkaJSNumberOfRetriesExceeded {
  const error = new KafkaJSNumberOfRetriesExceeded(convertOne(last));
  return Object.assign(error, { message: `no attempt has succeeded within ${timeoutMs} ms: ${error.message}` });
}

/** Conditions that the client detects locally, but that kafkajs reports as protocol errors. */
const codesOfClient: { readonly [Code in ClientError['code']]?: number } = {
  CLIENT_TOPIC_MISSING: errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  CLIENT_CORRUPT: errorCodes.CORRUPT_MESSAGE,
  CLIENT_TOO_LARGE: errorCodes.MESSAGE_TOO_LARGE,
};

/** Converts the error of an offset commit. For a missing group, the request versions of kafkajs get ILLEGAL_GENERATION. */
export function convertCommitError(thrown: unknown): Error {
  if (!(thrown instanceof ClientError) || thrown.kafkaError !== 'GROUP_ID_NOT_FOUND') return convertError(thrown);
  return new KafkaJSProtocolError(describeCode(errorCodes.ILLEGAL_GENERATION, thrown.message), { cause: thrown });
}

function convertOne(error: ClientError): KafkaJSError {
  const { retriable, code } = error;
  // Brokers respond with the second code to the older request versions of kafkajs.
  const kafkaError = error.kafkaError === 'PRODUCER_FENCED' ? 'INVALID_PRODUCER_EPOCH' : error.kafkaError;
  // kafkajs calls the `tls` option `ssl`.
  const message = error.message.replaceAll('option tls', 'option ssl');
  const kafkaCode = kafkaError === undefined ? codesOfClient[code] : errorCodes[kafkaError];
  if (kafkaCode !== undefined) {
    // The client gives up on a missing topic, while kafkajs reports it as retriable.
    const options = { retriable: retriable || code === 'CLIENT_TOPIC_MISSING', cause: error };
    return new KafkaJSProtocolError({ ...describeCode(kafkaCode), message }, options);
  }
  if (code === 'CLIENT_LOGIN') return new KafkaJSSASLAuthenticationError(message, { cause: error });
  if (code === 'CLIENT_UNREACHABLE' || code === 'CLIENT_TLS') return connectionError(error, message);
  return retriable
    ? new KafkaJSError(message, { cause: error })
    : new KafkaJSNonRetriableError(message, { cause: error });
}

function connectionError(error: ClientError, message: string): KafkaJSError {
  const codes: string[] = [];
  for (let cause: unknown = error; isError(cause); cause = cause.cause)
    if ('code' in cause && typeof cause.code === 'string') codes.push(cause.code);
  // The outcome of a connection attempt that timed out is known: nothing was sent.
  if (error.outcome === 'unknown' && codes.includes('NETWORK_TIMEOUT')) return new KafkaJSRequestTimeoutError(message);
  // A system error code, such as ECONNREFUSED.
  const code = codes.find((one) => /^E[A-Z]+$/.test(one));
  return new KafkaJSConnectionError(message, code === undefined ? {} : { code }, error);
}

/** Calls into the client and converts its errors to kafkajs errors. */
export async function converting<T>(run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (thrown) {
    throw convertError(thrown);
  }
}
