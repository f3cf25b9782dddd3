import { aclProblem } from '@streambus/client/admin';
import type { AccessRule } from '@streambus/security';
import { hasEffect, hasOrdinaryStar } from '../../client/access-rules.ts';
import type { ConnectionOptions } from '../../client/connection.ts';
import { resourceFlags } from '../../client/missing-permission.ts';
import { shellWord } from '../../output/shell-word.ts';

/** The commands that add removed ACLs again. Denials come first, so that no step grants more than there was. */
export function formatUndo(rules: readonly AccessRule[], options: ConnectionOptions): string {
  const connection = [
    ...toOption('--bootstrap', options.bootstrap),
    ...toOption('--user', options.user),
    ...toOption('--password-file', options.passwordFile),
    ...toOption('--tls-ca', options.tlsCa),
    ...toOption('--command-config', options.commandConfig),
  ];
  const commands = rules
    .toSorted((one, other) => Number(one.permission === 'allow') - Number(other.permission === 'allow'))
    .map((rule) => `  streambus acls add ${toArguments(rule, connection).map(shellWord).join(' ')}\n`);
  return `to undo this, run:\n${commands.join('')}`;
}

function toArguments(rule: AccessRule, connection: readonly string[]): readonly string[] {
  const { principal, permission, operation, resourceType, resourceName, pattern, host } = rule;
  const flag = resourceFlags[resourceType];
  const options = [
    `--${permission}`,
    operation,
    ...(isSingleton(rule) ? [flag] : toOption(flag, resourceName)),
    ...(pattern === 'prefixed' ? ['--prefixed'] : []),
    ...(host === '*' ? [] : toOption('--host', host)),
    ...(isOrdinary(rule) ? [] : ['--as-is']),
    ...connection,
  ];
  return principal.startsWith('-') ? [...options, '--', principal] : [principal, ...options];
}

function toOption(flag: string, value: string | undefined): readonly string[] {
  if (value === undefined) return [];
  return value.startsWith('-') ? [`${flag}=${value}`] : [flag, value];
}

function isSingleton({ resourceType }: AccessRule): boolean {
  return resourceType === 'cluster' || resourceType === 'registry';
}

/** Other tools can create ACLs that `acls add` would refuse, warn of, or give another principal. */
export function isOrdinary(rule: AccessRule): boolean {
  const principals = rule.resourceType === 'user' ? [rule.principal, rule.resourceName] : [rule.principal];
  return (
    principals.every((principal) => /^User:./s.test(principal)) &&
    hasEffect(rule.operation, rule) &&
    !hasOrdinaryStar(rule) &&
    !(isSingleton(rule) && rule.pattern === 'prefixed') &&
    aclProblem(rule) === undefined
  );
}
