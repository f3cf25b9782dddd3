import { ClientError, kafkaErrorOf } from '@streambus/client/admin';
import { CliError } from '../base/errors.ts';
import { describeError } from './client-error.ts';
import { describeMissingPermission, type RequiredPermission } from './missing-permission.ts';

/** The broker's own message, or else the name of its error. */
export function brokerMessage(error: Error): string {
  return (error instanceof ClientError ? (error.kafkaMessage ?? error.kafkaError) : undefined) ?? error.message;
}

/** A handler for `.catch()` that reports the refusal of an operation as `what`, with the broker's message. */
export function failAs(what: string): (thrown: unknown) => never {
  return (thrown) => {
    if (!(thrown instanceof ClientError)) throw thrown;
    throw new CliError('CLI_FAILED', `${what}: ${brokerMessage(thrown)}`, { cause: thrown });
  };
}

/** The user of a request, and the permission that it needs. */
export interface Access {
  readonly user: string | undefined;
  readonly right: RequiredPermission;
}

/** Describes why an item of an operation failed: the name of the broker's error with advice, or the network error. */
export function describeFailure(error: Error, access?: Access): string {
  const name = kafkaErrorOf(error);
  if (name === undefined) {
    // The errors of single addresses lack the advice for the case that no broker responds.
    const causes = error.cause instanceof AggregateError ? error.cause.errors : [error];
    return causes.map(({ message }: Error) => message).join('; ');
  }
  if (access !== undefined && name.endsWith('_AUTHORIZATION_FAILED'))
    return describeMissingPermission(name, access.user, access.right);
  return describeError(name, error instanceof ClientError ? error.kafkaMessage : undefined);
}

/** The distinct reasons of several failures, in one line. */
export function describeFailures(errors: Iterable<Error>): string {
  return [...new Set(Array.from(errors, (error) => describeFailure(error)))].join('; ');
}

/** @throws CliError for the first topic or group that failed */
export function throwFirst(
  errors: ReadonlyMap<string, Error>,
  what: string,
  user: string | undefined,
  permission: Omit<RequiredPermission, 'name'>,
): void {
  for (const [name, error] of errors)
    throw new CliError(
      'CLI_FAILED',
      `${what} ${name}: ${describeFailure(error, { user, right: { ...permission, name } })}`,
    );
}
