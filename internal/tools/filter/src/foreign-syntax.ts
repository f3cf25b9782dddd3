import { isField, isPath, startsLikePath } from './fields.ts';
import { isSymbol, isWord, quotingAdvice, refuseFilter, type Token } from './tokens.ts';

const allowed = 'allowed: == != < <= > >= contains startsWith endsWith in (A, B), and between conditions: and, or, not';

/** Operators of other languages that do not follow `key` or `size` in a sentence, as `is` and `has` do. */
const foreignOperator =
  /^(?:[ir]?like|regexp?|eq|neq?|[gl](?:t|te|e)|(?:starts|begins|ends)_with|beginswith|[~^$*%]+)$/i;

/** A field and a pattern without spaces, as in `key~test`. */
const attachedOperator = /^(?:key|value|headers?)(?:[.[][^~]*)?~/;

/**
 * Finds what may be meant as an operator, at or after a word that is about to be searched as text. `key is null` is
 * both a condition of SQL and a line of a log.
 *
 * @param hasComparison - whether the expression compares any field
 */
export function findForeignOperator(tokens: readonly Token[], at: number, hasComparison: boolean): Token | undefined {
  const [word, next] = [tokens[at], tokens[at + 1]];
  if (word?.kind !== 'word' || next === undefined) return undefined;
  const isAlone = next.kind === 'end' || isSymbol(next, ')') || isWord(next, 'and', 'or', '&&', '||');
  if (startsLikePath(word.text) && !isPath(word.text)) return word;
  if (isPath(word.text) && !isAlone) return next;
  if (isField(word.text) && beginsComparison(tokens.slice(at + 1, at + 5))) return next;
  if (hasComparison && /^(?:[-+*/%^~&|,;?:]+|xor|nor|nand|(?:&&|\|\|).*)$/i.test(word.text)) return word;
  return undefined;
}

/**
 * Finds a condition of another language that does not begin with one of our fields: `customer like 'test%'`,
 * `exists(value.id)`, or `not (total gt 5)`. As text it matches almost nothing, so its negation matches almost everything.
 */
export function findForeignCondition(tokens: readonly Token[], at: number, isNegated: boolean): Token | undefined {
  const [word, next, argument] = tokens.slice(at, at + 3);
  if (word?.kind !== 'word' || next === undefined) return undefined;
  const isCall = isSymbol(next, '(') && next.at === word.at + word.text.length;
  if (isCall && argument?.kind === 'word' && startsLikePath(argument.text)) return word;
  if (isNegated && attachedOperator.test(word.text)) return word;
  const isList = isWord(next, 'in') && isSymbol(argument, '(');
  const comparesField =
    isField(word.text) && isWord(next, 'matches', 'equals', 'includes') && argument?.kind === 'word';
  const isWorded = !foreignOperator.test(next.text) && beginsComparison(tokens.slice(at + 1, at + 5));
  // A sentence has no list of quoted strings.
  if (isList && tokens[at + 3]?.kind === 'text') return next;
  if (isNegated && (isList || comparesField || isWorded)) return next;
  if (!foreignOperator.test(word.text)) return undefined;
  if (next.kind === 'text') return isNegated || /^%|%$/.test(next.text) ? word : undefined;
  return isNegated && beginsOperand(word, next, argument) ? word : undefined;
}

/** A number may have a unit, as in `age gt 30 days`, but a pattern has none: `feels like 30 degrees` is a sentence. */
function beginsOperand(operator: Token, first: Token, second: Token | undefined): boolean {
  if (first.kind !== 'word') return false;
  if (first.text.includes('%')) return true;
  const continues = second?.kind === 'word' && !isWord(second, 'and', 'or', '&&', '||');
  return /^-?\d/.test(first.text) && !(isWord(operator, 'like') && continues);
}

/** Whether these tokens after a field are a comparison in another language, such as `is not null`. */
function beginsComparison(tokens: readonly Token[]): boolean {
  const [first, second, third] = tokens.filter((token) => !isWord(token, 'not'));
  if (first?.kind !== 'word' || second === undefined) return false;
  if (foreignOperator.test(first.text)) return second.kind !== 'end';
  if (isWord(first, 'is')) return isWord(second, 'null') || second.kind === 'text';
  if (isWord(first, 'in')) return second.text.startsWith('[') || second.kind === 'text';
  if (isWord(first, 'between')) return /^-?\d/.test(second.text) || second.kind === 'text';
  if (isWord(first, 'starts', 'ends')) return isWord(second, 'with') && third?.kind !== 'end';
  return isWord(first, 'matches', 'equals', 'includes') && (second.kind === 'text' || second.text.startsWith('/'));
}

export function adviseOnOperator({ text }: Token): string {
  return `${JSON.stringify(text)} is not an operator, and is searched as text, which quotes confirm; ${allowed}`;
}

/** @throws FilterError */
export function refuseOperator({ text, at }: Token): never {
  return refuseFilter(`${JSON.stringify(text)} is not an operator; ${allowed}; ${quotingAdvice}`, at);
}
