import { parseExactly } from '@streambus/runtime';
import { show } from '../base/json.ts';

/** An exact decimal number: `digits` times ten to the power of `exponent`. */
interface Decimal {
  readonly digits: bigint;
  readonly exponent: number;
}

function toDecimal(value: number | bigint): Decimal {
  const [, whole = '', fraction = '', exponent = '0'] =
    /^(-?\d+)(?:\.(\d+))?(?:e([+-]\d+))?$/.exec(String(value)) ?? [];
  return { digits: BigInt(whole + fraction), exponent: Number(exponent) - fraction.length };
}

const significantDigits = (number: string): string =>
  /[1-9](?:\d*[1-9])?/.exec(number.replace(/\.|[eE].*/g, ''))?.[0] ?? '';

/** Warns of the decimals in a schema that a double cannot hold. Integers keep all their digits. */
export function findRoundedNumbers(text: string): string[] {
  if (!/[\d.]{16}/.test(text)) return [];
  const warnings = new Set<string>();
  parseExactly(text, (_holder, key, source) => {
    const rounded = String(Number(source));
    if (/[.eE]/.test(source) && significantDigits(source) !== significantDigits(rounded))
      warnings.add(`the number ${source} at ${show(key)} is rounded to ${rounded}`);
  });
  return [...warnings];
}

/** Tests divisibility in decimal instead of floating point, so that 0.07 is a multiple of 0.01. */
export function isMultiple(value: number | bigint, of: number | bigint): boolean {
  // JSON.parse turns 1e400 into Infinity.
  if (of === Number.POSITIVE_INFINITY) return value === 0 || value === of;
  if (typeof value === 'number' && !Number.isFinite(value)) return false;
  if (Number.isSafeInteger(value) && Number.isSafeInteger(of)) return (value as number) % (of as number) === 0;
  const [one, other] = [toDecimal(value), toDecimal(of)];
  const exponent = Math.min(one.exponent, other.exponent);
  const scale = ({ digits, exponent: own }: Decimal): bigint => digits * 10n ** BigInt(own - exponent);
  return scale(one) % scale(other) === 0n;
}
