import { type AdminTransport, createAcls, describeAcls } from '@streambus/client/admin';
import { accessRuleKey, maxSecurityChanges } from '@streambus/metadata';
import { rethrowProgrammingError, toError } from '@streambus/runtime';
import type { AccessRule } from '@streambus/security';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { inOrder } from '../../client/access-rules.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { readConnection } from '../../client/connection.ts';
import { brokerMessage, failAs } from '../../client/refusals.ts';
import { createTransport } from '../../client/transport.ts';
import { warnOrRefuse } from '../../options/strict.ts';
import { printResult } from '../../output/result.ts';
import { readFileOption } from '../../records/input.ts';
import { formatAclFile, parseAclFile } from './acl-file.ts';
import { warnOfPausedSchedules } from './consequences.ts';
import { formatRules } from './format-rules.ts';
import { isOrdinary } from './undo.ts';

export function defineExport(command: Command, context: CliContext): void {
  command.description('print all ACLs as JSON, for "acls import"');
  addCommonOptions(command);
  command.action(async (options: CommonOptions) => {
    const what = 'cannot export ACLs';
    const transport = createTransport(await readConnection(options, context), what, { needsConfirmation: true });
    context.stdout.write(formatAclFile(inOrder(await describeAcls(transport, {}).catch(failAs(what)))));
  });
}

export function defineImport(command: Command, context: CliContext): void {
  command
    .description('add the ACLs of a file; other ACLs stay')
    .argument('<FILE>', 'the output of "acls export" or "acls list --json"; - is stdin')
    .option('--dry-run', 'check the file, show the missing ACLs, and add nothing');
  addCommonOptions(command);
  command.action(async (path: string, options: CommonOptions & { readonly dryRun?: true }) => {
    const source = path === '-' ? 'stdin' : path;
    const rules = inOrder(parseAclFile(await readFileOption(context, '', path), source));
    const doubt = describeDoubt(rules);
    if (doubt !== undefined) warnOrRefuse(context, options, `${source} ${doubt}`, 'SB_ACL_FILE_WITHOUT_EFFECT');
    const what = 'cannot import ACLs';
    const transport = createTransport(await readConnection(options, context), what, { needsConfirmation: true });
    const present = new Set((await describeAcls(transport, {}).catch(failAs(what))).map(accessRuleKey));
    const added = rules.filter((rule) => !present.has(accessRuleKey(rule)));
    // All are sent, because the listing may lag behind a removal.
    if (!options.dryRun) await addDenialsFirst(transport, rules);
    const existing = rules.length - added.length;
    const others = present.size - existing;
    const table = added.length === 0 ? '' : formatRules(added);
    const summary = `${options.dryRun ? 'would add' : 'added'}: ${added.length}; already present: ${existing}; only in the cluster, and kept: ${others}\n`;
    printResult(context, options, { added, existing, others, dryRun: options.dryRun === true }, table + summary);
    await warnOfPausedSchedules(context, transport, 'added', added);
  });
}

/** Brokers store such ACLs, so an export can contain them. */
function describeDoubt(rules: readonly AccessRule[]): string | undefined {
  if (rules.length === 0) return 'has no ACLs';
  const isPadded = ({ principal, resourceName }: AccessRule): boolean =>
    /^User:\s|\s$/.test(principal) || resourceName !== resourceName.trim();
  const doubtful = rules.filter((rule) => !isOrdinary(rule) || isPadded(rule));
  if (doubtful.length === 0) return undefined;
  return `has ACLs that probably match no request (${doubtful.length} of ${rules.length}), such as ${JSON.stringify(doubtful[0])}`;
}

/** No grant is sent until every denial is stored, so that a failed import grants no more than the whole file. @throws CliError */
export async function addDenialsFirst(transport: AdminTransport, rules: readonly AccessRule[]): Promise<void> {
  const { deny = [], allow = [] } = Object.groupBy(rules, ({ permission }) => permission);
  let stored = 0;
  try {
    for (const group of [deny, allow]) {
      for (let from = 0; from < group.length; from += maxSecurityChanges) {
        const batch = group.slice(from, from + maxSecurityChanges);
        await createAcls(transport, batch);
        stored += batch.length;
      }
    }
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    const progress = `the import stopped after ${stored} of ${rules.length} ACLs, and can be repeated`;
    const code = thrown instanceof CliError ? thrown.code : 'CLI_FAILED';
    throw new CliError(code, `${progress}: ${brokerMessage(toError(thrown))}`, { cause: thrown });
  }
}
