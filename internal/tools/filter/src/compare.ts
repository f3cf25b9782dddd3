import { formatExactly } from '@streambus/runtime';
import { hasText } from './text.ts';

/** A value that a field is compared with. */
export type Literal = string | number | bigint | boolean | null;

/** A literal, and its text as typed: `01` is the number 1, but does not begin `10115`. */
export interface Operand {
  readonly value: Literal;
  readonly text: string;
  readonly isQuoted?: true;
}

/** Whether a value of a record has a relation to the operand. */
export type Compare = (found: unknown, wanted: Operand) => boolean;

/** The operators of filters; `!=` is the opposite of `==`. Those with names ignore case. */
export const comparisons: ReadonlyMap<string, Compare> = new Map<string, Compare>(
  Object.entries<Compare>({
    '==': (found, { value }) => isEqual(found, value),
    '<': (found, { value }) => order(found, value) < 0,
    '<=': (found, { value }) => order(found, value) <= 0,
    '>': (found, { value }) => order(found, value) > 0,
    '>=': (found, { value }) => order(found, value) >= 0,
    contains: (found, wanted) =>
      Array.isArray(found) ? found.some((item) => isEqual(item, wanted.value)) : has(found, 'includes', wanted),
    startswith: (found, wanted) => has(found, 'startsWith', wanted),
    endswith: (found, wanted) => has(found, 'endsWith', wanted),
  }),
);

function isEqual(found: unknown, wanted: Literal): boolean {
  if (found === null || found === undefined || wanted === null) return (found ?? null) === wanted;
  return isNumber(wanted) ? order(found, wanted) === 0 : textOf(found) === String(wanted);
}

/** Negative: `found` is lower; NaN: they cannot be compared. */
function order(found: unknown, wanted: Literal): number {
  if (found === null || found === undefined || wanted === null) return Number.NaN;
  const [one, other] = isNumber(wanted) ? [numberOf(found), wanted] : [textOf(found), String(wanted)];
  if (Number.isNaN(one)) return Number.NaN;
  // A number and a bigint are compared without rounding.
  return one < other ? -1 : one > other ? 1 : 0;
}

function isNumber(value: unknown): value is number | bigint {
  return typeof value === 'number' || typeof value === 'bigint';
}

/** Keys and headers are text, so that `key > 7` compares the number in it. */
function numberOf(found: unknown): number | bigint {
  if (isNumber(found)) return found;
  return typeof found === 'string' && found.trim() !== '' ? readNumber(found) : Number.NaN;
}

/** Parses a number, keeping large integers exact. Returns NaN for anything else. */
export function readNumber(text: string): number | bigint {
  const number = Number(text);
  return Number.isInteger(number) && !Number.isSafeInteger(number) && /^\s*-?\d+\s*$/.test(text)
    ? BigInt(text)
    : number;
}

function textOf(found: unknown): string {
  return typeof found === 'object' ? formatExactly(found) : String(found);
}

function has(found: unknown, method: Parameters<typeof hasText>[1], { text }: Operand): boolean {
  if (hasText(textOf(found ?? ''), method, text)) return true;
  if (typeof found !== 'number') return false;
  // Parsing has dropped the final zeros of a number such as 9.50.
  const padded = found.toFixed(/\.(\d{1,100})$/.exec(text)?.[1]?.length ?? 0);
  return Number(padded) === found && hasText(padded, method, text);
}
