import { checkArgument, is } from '@streambus/runtime';
import { compileJavaPattern } from './java-pattern.ts';
import type { Principal } from './principal.ts';

/** Finds the principal of a client by the subject of its certificate; undefined if no rule applies. */
export type PrincipalMapping = (subject: string) => Principal | undefined;

/**
 * `RULE:pattern/replacement/`, then L or U for lower or upper case. Slashes and backslashes are escaped by a backslash.
 */
const rule = /\s*(?:(DEFAULT)|(RULE):((?:\\.|[^\\/])*)\/((?:\\.|[^\\/])*)\/([LU]?))?\s*(?:,|$)/y;

type Rule = (subject: string) => string | undefined;

/**
 * Parses Kafka's `ssl.principal.mapping.rules`. The first rule that matches the whole subject applies. Example:
 * `RULE:^CN=([^,]+),.*$/$1/L,DEFAULT`. Patterns have the syntax of Java.
 *
 * @returns undefined if the text has another format; {@link principalMappingProblem} says why
 */
export function parsePrincipalMapping(text: string): PrincipalMapping | undefined {
  checkArgument('text', text, is.string);
  const rules = readRules(text);
  if (typeof rules === 'string') return undefined;
  return (subject) => {
    for (const apply of rules) {
      const name = apply(subject);
      if (name !== undefined) return { type: 'User', name };
    }
    return undefined;
  };
}

/** Says which rule {@link parsePrincipalMapping} cannot read, and why; undefined if it reads all. */
export function principalMappingProblem(text: string): string | undefined {
  const rules = readRules(text);
  return typeof rules === 'string' ? rules : undefined;
}

/** Returns the rules, or a description of the problem. */
function readRules(text: string): readonly Rule[] | string {
  const rules: Rule[] = [];
  rule.lastIndex = 0;
  while (rule.lastIndex < text.length) {
    const start = rule.lastIndex;
    const found = rule.exec(text);
    if (found === null) return `rule ${rules.length + 1} has another form: ${text.slice(start).trim()}`;
    const [whole, isDefault, isRule, pattern = '', replacement = '', letters = ''] = found;
    try {
      if (isDefault !== undefined) rules.push((subject) => subject);
      // Extra commas are allowed.
      if (isRule !== undefined) rules.push(ruleOf(pattern, replacement, letters));
    } catch (thrown) {
      if (!(thrown instanceof SyntaxError)) throw thrown;
      const name = whole.trim().replace(/,$/, '');
      return `the pattern of rule ${rules.length + 1}, ${name}, cannot be read: ${thrown.message}`;
    }
  }
  return rules.length === 0 ? 'there is no rule' : rules;
}

/** @throws SyntaxError for a pattern that cannot be read */
function ruleOf(pattern: string, replacement: string, letters: string): Rule {
  const match = compileJavaPattern(pattern);
  return (subject) => {
    const found = match(subject);
    if (found === undefined) return undefined;
    const name = replacement.replace(/\\(.)|\$(\d)/g, (text, escaped?: string, group?: string) =>
      group === undefined ? (escaped ?? text) : (found[Number(group)] ?? (Number(group) < found.length ? '' : text)),
    );
    return letters === 'L' ? name.toLowerCase() : letters === 'U' ? name.toUpperCase() : name;
  };
}
