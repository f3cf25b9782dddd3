import { ClientError, type Errors } from '@streambus/client/admin';
import { errorByCode, errorCodes } from '@streambus/kafka';

/** The HTTP status codes of the API's error responses. */
export type ErrorStatus = 400 | 401 | 403 | 404 | 409 | 500 | 503;

/** An error that is reported to the API's client. */
export class ConsoleError extends Error {
  override readonly name = 'ConsoleError';
  readonly status: ErrorStatus;
  readonly code: string;

  constructor(status: ErrorStatus, code: string, message: string) {
    super(message);
    this.status = status;
    this.code = code;
  }
}

/** A user lacks a permission. The message names the user. */
export class AccessDenied extends ConsoleError {
  readonly #subject: string;
  readonly #permission: string;

  constructor(code: string, subject: string, permission: string) {
    super(403, code, `${subject}: the user lacks the permission ${permission}`);
    this.#subject = subject;
    this.#permission = permission;
  }

  describeFor(user: string): string {
    return `${this.#subject}: ${user} lacks the permission ${this.#permission}`;
  }
}

const statusByName: Readonly<Record<string, ErrorStatus>> = {
  UNKNOWN_TOPIC_OR_PARTITION: 404,
  UNKNOWN_TOPIC_ID: 404,
  GROUP_ID_NOT_FOUND: 404,
  RESOURCE_NOT_FOUND: 404,
  TOPIC_ALREADY_EXISTS: 409,
  NON_EMPTY_GROUP: 409,
  REQUEST_TIMED_OUT: 503,
  NOT_CONTROLLER: 503,
  NOT_LEADER_OR_FOLLOWER: 503,
  LEADER_NOT_AVAILABLE: 503,
  COORDINATOR_NOT_AVAILABLE: 503,
  COORDINATOR_LOAD_IN_PROGRESS: 503,
};

/**
 * Throws the error that a broker returned.
 *
 * @param subject - the resource that the message names
 * @param permission - the required permission, such as `Read`
 */
export function requireSuccess(errorCode: number, subject: string, permission: string, message?: string | null): void {
  if (errorCode === 0) return;
  const { name, message: meaning } = errorByCode(errorCode) ?? { name: `ERROR_${errorCode}`, message: undefined };
  if (name.endsWith('_AUTHORIZATION_FAILED')) throw new AccessDenied(name, subject, permission);
  throw new ConsoleError(statusByName[name] ?? 400, name, `${subject}: ${message ?? meaning ?? name}`);
}

/** A handler for `.catch()` that converts the error of an admin operation like {@link requireSuccess}. */
export function failAs(subject: string, permission: string): (thrown: unknown) => never {
  return (thrown) => {
    if (thrown instanceof ClientError && thrown.kafkaError !== undefined)
      requireSuccess(errorCodes[thrown.kafkaError], subject, permission, thrown.kafkaMessage);
    throw thrown;
  };
}

/** Throws for the first item that failed. @param kind - precedes the item's name in the message, such as `topic` */
export function requireAll(errors: Errors<string>, kind: string, permission: string): void {
  for (const [name, error] of errors) failAs(`${kind} ${name}`, permission)(error);
}

/** Converts an error of an admin operation whose own message is fit to show. */
export function fromClientError({ code, kafkaError, message }: ClientError): ConsoleError {
  const name = kafkaError ?? 'INVALID_REQUEST';
  return new ConsoleError(code === 'CLIENT_DENIED' ? 403 : (statusByName[name] ?? 400), name, message);
}
