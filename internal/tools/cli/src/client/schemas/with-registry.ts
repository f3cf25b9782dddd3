import { toError } from '@streambus/runtime';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { toCell } from '../../output/table.ts';
import { warn } from '../../output/warning.ts';
import { type ConnectionOptions, readConnection } from '../connection.ts';
import { openRegistry } from './open-registry.ts';
import { resolveAlias, subjectPath } from './registered-versions.ts';
import { RefusedRequest, type RegistryClient } from './registry-client.ts';

/** Options of commands that ask a schema registry. */
export interface RegistryOptions extends ConnectionOptions {
  readonly registry?: string;
}

/**
 * Opens the registry that the options name, and closes it afterwards.
 *
 * @param what - the operation, for the error message
 */
export async function withRegistry<Result>(
  options: RegistryOptions,
  context: CliContext,
  what: string,
  use: (registry: RegistryClient) => Promise<Result>,
): Promise<Result> {
  const registry = openRegistry('--registry', options.registry, await readConnection(options, context));
  try {
    return await use(registry);
  } catch (thrown) {
    if (thrown instanceof CliError) throw thrown;
    throw new CliError('CLI_FAILED', `${what}: ${toError(thrown).message}`, { cause: thrown });
  } finally {
    registry.close();
  }
}

/** Finds the subject that a name stands for, and warns if it is another one. */
export async function followAlias(registry: RegistryClient, subject: string, context: CliContext): Promise<string> {
  const target = await resolveAlias(registry, subject);
  if (target !== subject)
    warn(context, `${subject} is an alias, so this applies to ${toCell(target)}`, 'SB_SUBJECT_ALIAS');
  return target;
}

/** Settings may be given before the first version, so a misspelled subject is not an error. */
export async function warnIfUnused(registry: RegistryClient, subject: string, context: CliContext): Promise<void> {
  // Such a name stands for a context.
  if (/^:\.[^:]*:?$/.test(subject)) return;
  await registry.ask('GET', `${subjectPath(subject)}/versions`).catch((thrown: unknown) => {
    if (!(thrown instanceof RefusedRequest)) throw thrown;
    if (thrown.code === 40401) warn(context, `the subject ${toCell(subject)} has no versions`, 'SB_SUBJECT_UNUSED');
  });
}
