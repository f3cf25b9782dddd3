import { shorten } from '../base/shorten.ts';
import type { Body } from '../http/body.ts';
import { withRuleDefaults } from '../state/extras.ts';
import { type RuleSet, ruleKinds, type SchemaContent } from '../state/model.ts';

const maxRuleWarnings = 100;

/** Lists the parts of a request's metadata and rules that do not have the effect that its client expects. */
export function findExtrasWarnings(body: Body, sent: SchemaContent, stored: SchemaContent): string[] {
  const inherited = (['metadata', 'ruleSet'] as const)
    .filter((name) => body.value(name) !== undefined && sent[name] === undefined && stored[name] !== undefined)
    .map((name) => `an empty ${name} counts as absent: the version keeps the ${name} that it has or inherits`);
  return [
    ...inherited,
    ...findIdleRules(withRuleDefaults(sent.ruleSet ?? {}))
      .slice(0, maxRuleWarnings)
      .map(shorten),
  ];
}

/** Clients skip a rule whose mode does not belong to its list, and ignore the result of one with an unknown kind. */
function findIdleRules(ruleSet: RuleSet): string[] {
  return ruleKinds.flatMap((list) => {
    const modes = list === 'migrationRules' ? ['UPGRADE', 'DOWNGRADE', 'UPDOWN'] : ['WRITE', 'READ', 'WRITEREAD'];
    const allowed = Object.entries({ mode: modes, kind: ['TRANSFORM', 'CONDITION'] });
    return (ruleSet[list] ?? []).flatMap((rule) =>
      allowed
        .filter(([field, values]) => !values.includes(rule[field] as string))
        .map(
          ([field, values]) =>
            `clients do not execute the rule "${rule.name}": its ${field} must be one of ${values.join(', ')}`,
        ),
    );
  });
}
