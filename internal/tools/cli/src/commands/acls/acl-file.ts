import { aclCodes } from '@streambus/client/admin';
import { accessRuleProblem } from '@streambus/metadata';
import { escapeCodeUnit, isJsonObject } from '@streambus/runtime';
import { type AccessRule, clusterResource, parsePrincipal, parseSubnet, registryResource } from '@streambus/security';
import { didYouMean } from '@streambus/settings';
import { CliError } from '../../base/errors.ts';
import { findName, operationNames } from '../../client/access-rules.ts';

const fields = ['principal', 'permission', 'operation', 'resourceType', 'pattern', 'resourceName', 'host'] as const;
type Field = (typeof fields)[number];
const resourceTypes = Object.keys(aclCodes.resourceType) as readonly AccessRule['resourceType'][];

/** One ACL on each line, for diffs. The text is ASCII, so that a shell or editor with another encoding changes no name. */
export function formatAclFile(rules: readonly AccessRule[]): string {
  const text = `[${rules.map((rule) => `\n  ${JSON.stringify(rule, [...fields])}`).join(',')}\n]\n`;
  return text.replaceAll(/[^\n -~]/g, escapeCodeUnit);
}

/**
 * Reads arrays of ACLs, single ACLs as `jq` and PowerShell write them, and the console's `{ rules }`, also several in a row.
 *
 * @throws CliError CLI_USAGE for anything that a broker would refuse
 */
export function parseAclFile(text: string, path: string): readonly AccessRule[] {
  const refuse = (problem: string): never => {
    throw new CliError('CLI_USAGE', `${path} ${problem}; no ACL was imported`);
  };
  return parseDocuments(text, refuse)
    .flatMap((value) => (isJsonObject(value) && Object.keys(value).join() === 'rules' ? value['rules'] : value))
    .map((value, index) => toRule(value, (problem) => refuse(`has an error in ACL ${index + 1}: ${problem}`)));
}

type Refuse = (problem: string) => never;

/** A string, with the colon if it is a key, or a bracket. */
const tokens = /("(?:[^"\\\n]|\\.)*")(\s*:)?|[[\]{}]/g;

function parseDocuments(text: string, refuse: Refuse): readonly unknown[] {
  const lineAt = (index: number): number => text.slice(0, index).split('\n').length;
  const parse = (from: number, to: number): unknown => {
    // This also drops the byte-order mark of a concatenated file.
    const document = text.slice(from, to).trimStart();
    try {
      return JSON.parse(document);
    } catch (thrown) {
      if (!(thrown instanceof SyntaxError)) throw thrown;
      const [reason = '', position] = thrown.message.split(/(?: in JSON)? at position (\d+)/);
      const place = position === undefined ? '' : ` in line ${lineAt(to - document.length + Number(position))}`;
      return refuse(
        `is not JSON${place} (${reason.replaceAll(/\s+/g, ' ')}); allowed: the output of "acls export" or "acls list --json"`,
      );
    }
  };
  const documents: unknown[] = [];
  const open: Set<string>[] = [];
  let from = 0;
  for (const { 0: token, 1: name, 2: colon, index } of text.matchAll(tokens)) {
    if (name !== undefined) {
      if (colon === undefined) continue;
      // JSON.parse would keep the last one, and so lose an ACL whose braces are missing.
      if (open.at(-1)?.has(name)) refuse(`repeats the field ${name} in line ${lineAt(index)}`);
      open.at(-1)?.add(name);
    } else if ('[{'.includes(token)) open.push(new Set());
    else if (open.pop() !== undefined && open.length === 0) {
      documents.push(parse(from, index + 1));
      from = index + 1;
    }
  }
  return text.slice(from).trim() === '' ? documents : [...documents, parse(from, text.length)];
}

/** No field has a default: a lost host would widen a grant, and a lost pattern would narrow a denial. */
function toRule(value: unknown, refuse: Refuse): AccessRule {
  if (!isJsonObject(value)) return refuse(`it must be an object with ${fields.join(', ')}`);
  const unknown = Object.keys(value).find((name) => !fields.some((field) => field === name));
  if (unknown !== undefined)
    refuse(
      `the field ${JSON.stringify(unknown)} is unknown; allowed: ${fields.join(', ')}${didYouMean(unknown, fields)}`,
    );
  const text = (field: Field): string => {
    const given = value[field];
    if (typeof given === 'string' && given.isWellFormed()) return given;
    return refuse(`${field} is ${JSON.stringify(given) ?? 'missing'}; it must be a string`);
  };
  const oneOf = <Name extends string>(field: Field, names: readonly Name[]): Name =>
    findName(text(field), names) ??
    refuse(`${field} is ${JSON.stringify(value[field])}; it must be one of ${names.join(', ')}`);
  const rule: AccessRule = {
    principal: text('principal'),
    permission: oneOf('permission', ['allow', 'deny']),
    operation: oneOf('operation', operationNames),
    resourceType: oneOf('resourceType', resourceTypes),
    pattern: oneOf('pattern', ['literal', 'prefixed']),
    resourceName: text('resourceName'),
    host: text('host'),
  };
  const problem = accessRuleProblem(rule) ?? problemOf(rule);
  return problem === undefined ? rule : refuse(problem);
}

function problemOf({ principal, resourceType, resourceName, host }: AccessRule): string | undefined {
  if (parsePrincipal(principal) === undefined)
    return `the principal ${JSON.stringify(principal)} has no type, as in User:alice`;
  if (resourceType === 'cluster' && resourceName !== clusterResource)
    return `the resourceName of the cluster must be ${clusterResource}`;
  if (resourceType === 'registry' && resourceName !== registryResource)
    return `the resourceName of the registry must be ${registryResource}`;
  if (host.includes('/') && parseSubnet(host) === undefined)
    return `the host ${JSON.stringify(host)} is not a subnet, such as 10.0.0.0/8`;
  return undefined;
}
