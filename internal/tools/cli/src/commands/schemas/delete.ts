import { toError } from '@streambus/runtime';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions } from '../../client/common-options.ts';
import { subjectPath } from '../../client/schemas/registered-versions.ts';
import { RefusedRequest, type RegistryClient } from '../../client/schemas/registry-client.ts';
import { followAlias, type RegistryOptions, withRegistry } from '../../client/schemas/with-registry.ts';
import { type StrictOption, warnOrRefuse } from '../../options/strict.ts';
import { type ConfirmOption, confirmOnTerminal } from '../../output/confirm.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { versionOption } from './version-option.ts';

const help = `
Consumers can still read records with a deleted schema. With --permanent they
cannot.

Examples:
  streambus schemas delete orders-value --schema-version 3
  streambus schemas delete orders-value --permanent --yes`;

interface DeleteOptions extends RegistryOptions, ResultOptions, ConfirmOption, StrictOption {
  readonly schemaVersion?: string;
  readonly permanent?: true;
}

export function defineDelete(command: Command, context: CliContext): void {
  command
    .description('delete a subject, or one of its versions')
    .argument('<SUBJECT>', 'such as orders-value')
    .option('--schema-version <N>', 'only this version', versionOption)
    .option('--permanent', 'also for consumers: records with these schemas become unreadable')
    .option('--registry <URL>', 'the schema registry (default: that of the brokers)')
    .option('--yes', 'do not ask for confirmation on a terminal');
  addCommonOptions(command);
  command
    .addHelpText('after', help)
    .action((subject: string, options: DeleteOptions) => run(subject, options, context));
}

/** Finds the number, so that the prompt names it, and a version that is registered meanwhile is not deleted. */
async function resolveLatest(
  registry: RegistryClient,
  subject: string,
  options: DeleteOptions,
  context: CliContext,
): Promise<string> {
  const findLast = async (query: string): Promise<number | undefined> => {
    try {
      return (await registry.ask<readonly number[]>('GET', `${subjectPath(subject)}/versions${query}`)).at(-1);
    } catch (thrown) {
      // A deletion needs no permission to read.
      if (thrown instanceof RefusedRequest && /^40[134]/.test(String(thrown.code))) return undefined;
      throw thrown;
    }
  };
  const live = await findLast('');
  if (live === undefined) return 'latest';
  const last = options.permanent && (await findLast('?deleted=true'));
  if (last !== undefined && last > live)
    warnOrRefuse(
      context,
      options,
      `latest is the live version ${live} of ${subject}, not the soft-deleted ${last}; give --schema-version a number`,
      'SB_SCHEMA_LATEST_IS_LIVE',
    );
  return `${live}`;
}

async function run(subject: string, options: DeleteOptions, context: CliContext): Promise<void> {
  const { schemaVersion, permanent = false } = options;
  const version =
    schemaVersion === 'latest'
      ? await withRegistry(options, context, `cannot delete version latest of ${subject}`, (registry) =>
          resolveLatest(registry, subject, options, context),
        )
      : schemaVersion;
  const describe = (name: string): string => (version === undefined ? name : `version ${version} of ${name}`);
  const target = await withRegistry(options, context, `cannot delete ${describe(subject)}`, (registry) =>
    followAlias(registry, subject, context).catch((thrown: unknown) => {
      // A deletion needs no permission to read settings.
      if (thrown instanceof RefusedRequest && /^40[13]/.test(String(thrown.code))) return subject;
      throw thrown;
    }),
  );
  const what = describe(target);
  await confirmOnTerminal(context, options, [what], (shown) => `Delete ${shown}${permanent ? ' permanently' : ''}?`);
  const pathOf = (number: string | number | undefined): string =>
    `${subjectPath(subject)}${number === undefined ? '' : `/versions/${number}`}`;
  const deleted = await withRegistry(options, context, `cannot delete ${what}`, async (registry) => {
    const remove = (path: string): Promise<number | readonly number[]> => registry.ask('DELETE', path);
    if (!permanent) return remove(pathOf(version));
    // Registries permanently delete only what is already soft-deleted.
    const softDeleted = await remove(`${pathOf(version)}?beforePermanent=true`).catch((thrown: unknown) => {
      if (!(thrown instanceof RefusedRequest) || !String(thrown.code).startsWith('404')) throw thrown;
    });
    // By now, `latest` names another version.
    const path = pathOf(typeof softDeleted === 'number' ? softDeleted : version);
    return remove(`${path}?permanent=true`).catch((thrown: unknown) => {
      if (softDeleted === undefined) throw thrown;
      const done = `${what} is soft-deleted${version === undefined ? ' and has lost its settings' : ''}`;
      const message = `${done}, but cannot be deleted permanently: ${toError(thrown).message}`;
      throw new CliError('CLI_FAILED', message, { cause: thrown });
    });
  });
  const versions = [deleted].flat();
  const number = schemaVersion === 'latest' ? ` (version ${deleted})` : '';
  printResult(
    context,
    options,
    { subject: target, versions },
    `deleted ${versions.length} versions of ${target}${number}\n`,
  );
}
