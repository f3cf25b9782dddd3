import { nodeClock } from '@streambus/runtime/node';
import { type Command, Option } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { readConnection } from '../../client/connection.ts';
import {
  compareVersions,
  copyConfig,
  type ImportResult,
  importVersions,
} from '../../client/schemas/import-versions.ts';
import { checkUrl, openRegistry } from '../../client/schemas/open-registry.ts';
import { listVersions, type RegisteredVersion, readVersions } from '../../client/schemas/registered-versions.ts';
import { RegistryClient } from '../../client/schemas/registry-client.ts';
import { verifyImport } from '../../client/schemas/verify-import.ts';
import { textsOption } from '../../options/options.ts';
import { printResult } from '../../output/result.ts';
import { readCommandConfig } from '../../security/command-config.ts';
import { readPasswordFile } from '../../security/passwords.ts';

const help = `
Schemas keep their ids, so that old records can be read, and subjects their
settings. An empty registry gets the global compatibility level too. Nothing is
written if a version exists here with another id. The command can be repeated:
it imports what was added since. New schemas here get ids at least 10,000 above
the imported ones, so both registries can be in use meanwhile.

During the import, the subjects are in mode IMPORT and take no other schemas.
If the command is interrupted, repeat it to end that mode. Soft-deleted versions
need the Delete permission, and stay live if a live version references them.
--dry-run does not detect an id that another or a deleted subject has used.

Examples:
  streambus schemas import --from http://old-registry:8081
  streambus schemas import --from http://old:8081 --subject orders- --dry-run
  streambus schemas import --from https://old:9092 --from-config old.properties
  streambus schemas import --from https://registry.acme.com \\
    --from-user copy --from-password-file secret.txt`;

const progressIntervalMs = 5000;

interface ImportOptions extends CommonOptions {
  readonly from: string;
  readonly fromConfig?: string;
  readonly fromUser?: string;
  readonly fromPasswordFile?: string;
  readonly to?: string;
  readonly subject?: readonly string[];
  readonly dryRun?: true;
  readonly reuseDeletedIds?: true;
}

export function defineImport(command: Command, context: CliContext): void {
  command
    .description('copy the schemas of another registry, with their ids')
    .addOption(new Option('--from <URL>', "the other registry: Confluent's or a compatible one").makeOptionMandatory())
    .option('--from-config <FILE>', "properties file of Kafka's clients with TLS settings and credentials for it")
    .option('--from-user <NAME>', 'authenticate to that registry as this user')
    .option('--from-password-file <FILE>', 'file with the password of that user')
    .option('--to <URL>', 'the registry to copy to (default: that of the brokers)')
    .option(
      '--subject <PREFIX>',
      'only subjects that begin with this, and those that they refer to; repeatable',
      textsOption,
    )
    .option('--reuse-deleted-ids', 'also import ids that other, permanently deleted schemas had here')
    .option('--dry-run', 'only show what would be imported');
  addCommonOptions(command);
  command.addHelpText('after', help).action((options: ImportOptions) => run(options, context));
}

async function run(options: ImportOptions, context: CliContext): Promise<void> {
  const source = await openSource(options, context);
  const target = openRegistry('--to', options.to, await readConnection(options, context));
  const progress = reportProgress(context);
  try {
    const prefixes = options.subject ?? [''];
    const isWanted = (subject: string): boolean => prefixes.some((prefix) => subject.startsWith(prefix));
    const listed = await listVersions(source, nodeClock, isWanted);
    const unmatched = options.subject?.find((prefix) => !listed.some(({ subject }) => subject.startsWith(prefix)));
    if (unmatched !== undefined)
      throw new CliError('CLI_FAILED', `${source.url} has no subject that begins with ${JSON.stringify(unmatched)}`);
    progress.step = `comparing ${listed.length} versions`;
    let result = await compareVersions(target, nodeClock, await readVersions(source, nodeClock, isWanted));
    const isDryRun = result.failed.length > 0 || options.dryRun === true;
    if (!isDryRun) {
      const isEmpty = (await target.ask<string[]>('GET', '/subjects?deleted=true')).length === 0;
      // Copy the global settings so that subjects without their own keep their level. A repeated import skips this.
      if (isEmpty) await copyConfig(source, target, '/config');
      const total = result.imported.length;
      const count = (done: number): void => {
        progress.step = `imported ${done} of ${total} versions`;
      };
      count(0);
      const written = await importVersions(source, target, nodeClock, result, count, options.reuseDeletedIds).catch(
        (thrown: unknown) => {
          context.stderr.write(`${progress.step}; repeat the command to continue\n`);
          throw thrown;
        },
      );
      result = { ...result, ...written };
    }
    if (result.failed.length === 0) result = await verifyImport(target, nodeClock, listed, result, isDryRun);
    report(context, options, result, isDryRun ? 'would be imported' : 'imported');
  } finally {
    progress.stop();
    source.close();
    target.close();
  }
}

/** Writes the current step at intervals, also to a pipe. A quick import writes nothing. */
function reportProgress({ clock, stderr }: CliContext): { step: string; stop(): void } {
  const progress = { step: 'listing the versions of the source', stop: () => timer.cancel() };
  const write = (): void => {
    stderr.write(`${progress.step}\n`);
    timer = clock.setTimer(progressIntervalMs, write);
  };
  let timer = clock.setTimer(progressIntervalMs, write);
  return progress;
}

async function openSource(options: ImportOptions, context: CliContext): Promise<RegistryClient> {
  const { from, fromConfig, fromUser: user, fromPasswordFile: file } = options;
  if ((user === undefined) !== (file === undefined))
    throw new CliError('CLI_USAGE', '--from-user and --from-password-file must be used together');
  const config =
    fromConfig === undefined ? undefined : await readCommandConfig(context, fromConfig, '--from-config', options);
  const credentials =
    user === undefined || file === undefined
      ? config?.credentials
      : { user, password: (await readPasswordFile(context, '--from-password-file', file, options)).password };
  return new RegistryClient({ urls: [checkUrl('--from', from)], credentials, tls: config?.tls });
}

function report(context: CliContext, options: ImportOptions, result: ImportResult, verb: string): void {
  const { imported, present, failed } = result;
  const nameOf = ({ subject, version }: RegisteredVersion): string => `version ${version} of ${subject}`;
  const lines = [
    ...(options.dryRun ? imported.map((one) => `${nameOf(one)} (id ${one.id})`) : []),
    ...failed.map((one) => `${nameOf(one)} failed: ${one.reason}`),
    `${imported.length} versions of ${new Set(imported.map(({ subject }) => subject)).size} subjects ${verb}, ${present.length} are already here`,
  ];
  const pick = ({ subject, version, id }: RegisteredVersion): object => ({ subject, version, id });
  const value = {
    imported: imported.map(pick),
    present: present.map(pick),
    failed: failed.map((one) => ({ ...pick(one), reason: one.reason })),
  };
  printResult(context, options, value, `${lines.join('\n')}\n`);
  if (failed.length > 0) throw new CliError('CLI_FAILED', `${failed.length} versions could not be imported`);
}
