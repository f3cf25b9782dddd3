import { refuseData } from '../base/schema-error.ts';

type Rules = readonly Readonly<Record<string, unknown>>[];

/** The rules that a registry stores with a schema, for serializers to execute. */
export interface RuleSet {
  readonly domainRules?: Rules | null;
  readonly encodingRules?: Rules | null;
}

/**
 * Guards an encoder that executes no rules, so that it does not write a field in the clear that a rule encrypts or masks.
 *
 * @throws SchemaError INVALID_DATA if a rule transforms records when they are written
 */
export function assertNoWriteTransforms(ruleSet: RuleSet | undefined): void {
  const rule = [...(ruleSet?.domainRules ?? []), ...(ruleSet?.encodingRules ?? [])].find(
    ({ kind, mode, disabled }) => disabled !== true && kind !== 'CONDITION' && mode !== 'READ',
  );
  if (rule === undefined) return;
  refuseData(
    `the rule ${JSON.stringify(rule['name'])} of the schema transforms records, and StreamBus does not execute rules; use a serializer that does`,
  );
}
