import { isJsonObject } from '@streambus/runtime';
import { shorten } from '../base/shorten.ts';
import type { Body } from '../http/body.ts';
import { withRuleDefaults } from '../state/extras.ts';
import { extrasNames, type Rule, type RuleSet, ruleKinds, type SchemaContent } from '../state/model.ts';

const maxWarnings = 100;

const requestFields = [
  ...'schema schemaType references metadata ruleSet id version guid'.split(' '),
  ...'schemaTagsToAdd schemaTagsToRemove propagateSchemaTags'.split(' '),
  // Tools send a response back as a request.
  ...'subject ts deleted'.split(' '),
];
const metadataFields = ['tags', 'properties', 'sensitive'];
const ruleSetFields = [...ruleKinds, 'enableAt'];
const ruleFields = 'name doc kind mode type tags params expr onSuccess onFailure disabled'.split(' ');
const environments = ['ALL', 'CLIENT', 'GATEWAY', 'SERVER', 'NONE'];

/** Lists the parts of a registration that do not have the effect that its client expects. */
export function findRequestWarnings(body: Body, sent: SchemaContent, stored: SchemaContent): string[] {
  const inherited = extrasNames
    .filter((name) => body.value(name) !== undefined && sent[name] === undefined && stored[name] !== undefined)
    .map((name) => `an empty ${name} counts as absent: the version keeps the ${name} that it has or inherits`);
  return [...inherited, ...findUnknownFields(body, requestFields), ...findIdleRules(sent.ruleSet)];
}

/**
 * Lists the unknown fields of a request, and of its metadata and rules: a misspelling can drop a masking rule.
 * They are not errors, because Confluent's registry ignores them and newer clients may send them.
 */
export function findUnknownFields(body: Body, known: readonly string[]): string[] {
  const warnings: string[] = [];
  const check = (
    path: string,
    names: readonly string[],
    read: (name: string) => unknown,
    fields: readonly string[],
  ) => {
    for (const name of names)
      if (warnings.length < maxWarnings && !fields.includes(name) && (read(name) ?? null) !== null)
        warnings.push(shorten(`the field "${path}${name}" is unknown, and has no effect`));
  };
  const checkPart = (path: string, part: unknown, fields: readonly string[]): void => {
    if (isJsonObject(part)) check(`${path}.`, Object.keys(part), (name) => part[name], fields);
  };
  check('', body.names, (name) => body.value(name), known);
  for (const name of known) {
    const part = body.value(name);
    if (/metadata$/i.test(name)) checkPart(name, part, metadataFields);
    if (!/ruleSet$/i.test(name) || !isJsonObject(part)) continue;
    checkPart(name, part, ruleSetFields);
    for (const kind of ruleKinds)
      for (const [at, rule] of [part[kind]].flat().entries()) checkPart(`${name}.${kind}[${at}]`, rule, ruleFields);
  }
  return warnings;
}

/** Lists the rules that clients may skip without an error. Confluent's registry rejects or converts such rules. */
export function findIdleRules(given: RuleSet | undefined): string[] {
  const ruleSet = withRuleDefaults(given ?? {});
  const warnings = ruleKinds.flatMap((list) => {
    const modes = list === 'migrationRules' ? ['UPGRADE', 'DOWNGRADE', 'UPDOWN'] : ['WRITE', 'READ', 'WRITEREAD'];
    return (ruleSet[list] ?? []).flatMap((rule) => [...findWrongValues(rule, modes), ...findWrongTypes(rule)]);
  });
  if (!environments.includes(ruleSet.enableAt ?? 'ALL'))
    warnings.unshift(`clients may skip all rules: enableAt must be one of ${environments.join(', ')}`);
  return warnings.slice(0, maxWarnings).map(shorten);
}

/** Clients skip a rule whose mode does not belong to its list, and ignore the result of one with an unknown kind. */
function findWrongValues(rule: Rule, modes: readonly string[]): string[] {
  return Object.entries({ mode: modes, kind: ['TRANSFORM', 'CONDITION'] })
    .filter(([field, values]) => !values.includes(rule[field] as string))
    .map(
      ([field, values]) =>
        `clients do not execute the rule "${rule.name}": its ${field} must be one of ${values.join(', ')}`,
    );
}

/** In Python and JavaScript, the string "false" is true, and a set of the string "PII" has its letters. */
function findWrongTypes({ name, disabled = false, tags = [] }: Rule): string[] {
  const hasValidTags = Array.isArray(tags) && tags.every((tag) => typeof tag === 'string');
  const problems = [
    ...(typeof disabled === 'boolean' ? [] : ['disabled must be true or false, without quotes']),
    ...(hasValidTags ? [] : ['tags must be an array of strings']),
  ];
  return problems.map((problem) => `clients may skip the rule "${name}": ${problem}`);
}
