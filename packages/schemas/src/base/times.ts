import { isDate, warnOnce } from '@streambus/runtime';
import { withoutTrailingZeros } from './digits.ts';
import { show } from './json.ts';
import { refuseData } from './schema-error.ts';

/*
 * Dates and times are ISO 8601 strings, because Date has only millisecond precision. Raw numbers are accepted as
 * input, and are returned for values outside the range of Date.
 */

const msPerDay = 86_400_000;
const maxDateMs = 8.64e15;

export function formatDate(raw: unknown): unknown {
  const ms = (raw as number) * msPerDay;
  return Math.abs(ms) > maxDateMs ? raw : new Date(ms).toISOString().replace(/T.*/, '');
}

export function parseDate(value: unknown): unknown {
  if (isDate(value)) {
    const offsetMs = value.getTimezoneOffset() * 60_000;
    // Database drivers return a day as its local midnight, which east of Greenwich is on the previous day in UTC.
    if (offsetMs < 0 && (checkDate(value) - offsetMs) % msPerDay === 0)
      warnOfLocalDate('a Date at local midnight is encoded as the previous day', '2027-02-28');
    return Math.floor(checkDate(value) / msPerDay);
  }
  if (typeof value !== 'string') return value;
  return readUtc(value, `${value}T00:00:00Z`, 'a date such as "2027-02-28"') / msPerDay;
}

/** @param digits - the number of fractional-second digits */
export function formatTime(raw: unknown, digits: number): unknown {
  const perDay = 86_400 * 10 ** digits;
  if (typeof raw !== 'number' || raw < 0 || raw >= perDay) return raw;
  const seconds = Math.floor(raw / 10 ** digits);
  const fraction = String(raw % 10 ** digits).padStart(digits, '0');
  return `${new Date(seconds * 1000).toISOString().slice(11, 19)}.${fraction}`;
}

export function parseTime(value: unknown, digits: number): unknown {
  if (typeof value !== 'string') return value;
  const expected = 'a time such as "17:30:00.125"';
  const [, time = '', fraction = ''] =
    /^(\d\d:\d\d:\d\d)(?:\.(\d+))?$/.exec(value) ?? refuseData(`${show(value)} is not ${expected}`);
  const ms = readUtc(value, `1970-01-01T${time}Z`, expected);
  return (ms / 1000) * 10 ** digits + Number(readFraction(value, fraction, digits));
}

/** @param digits - the number of fractional-second digits @param zone - `Z` for UTC, or empty for local time */
export function formatTimestamp(raw: unknown, digits: number, zone: string): unknown {
  const unit = 10 ** digits;
  let seconds: number;
  let fraction: number;
  if (typeof raw === 'number') {
    seconds = Math.floor(raw / unit);
    fraction = raw - seconds * unit;
  } else {
    const large = raw as bigint;
    fraction = Number(((large % BigInt(unit)) + BigInt(unit)) % BigInt(unit));
    seconds = Number((large - BigInt(fraction)) / BigInt(unit));
  }
  if (Math.abs(seconds) * 1000 > maxDateMs - 1000) return raw;
  return `${new Date(seconds * 1000).toISOString().slice(0, -5)}.${String(fraction).padStart(digits, '0')}${zone}`;
}

export function parseTimestamp(value: unknown, digits: number, zone: string): unknown {
  if (isDate(value)) return scale(BigInt(readInstant(value, zone)), 3, digits);
  if (typeof value !== 'string') return value;
  const expected = zone === '' ? 'a local time such as "2027-02-28T17:30:00"' : 'a time such as "2027-02-28T17:30:00Z"';
  const pattern =
    /^((?:\d{4}|[+-]\d{6})-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d+))?(?:(Z)|([+-])([01]\d|2[0-3]):([0-5]\d))?$/;
  const match = pattern.exec(value);
  if (match === null) return refuseData(`${show(value)} is not ${expected}`);
  if ((zone === '') !== (match[3] === undefined && match[4] === undefined))
    refuseData(`${show(value)} is not ${expected}: it has ${zone === '' ? 'a' : 'no'} time zone`);
  const [, time = '', fraction = '', , sign, hours, minutes] = match;
  const offsetMs = sign === undefined ? 0 : Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  const ms = readUtc(value, `${time}Z`, expected) - offsetMs;
  return scale(BigInt(ms), 3, digits) + BigInt(readFraction(value, fraction, digits));
}

function readInstant(date: Date, zone: string): number {
  const ms = checkDate(date);
  if (zone === '' && date.getTimezoneOffset() !== 0)
    warnOfLocalDate('a local-timestamp does not get the local time of a Date', '2027-02-28T17:30:00');
  return ms;
}

function warnOfLocalDate(problem: string, example: string): void {
  warnOnce(`${problem}, because a Date is read in UTC; pass a string such as "${example}"`, 'SB_DATE_IN_UTC');
}

function scale(value: bigint, from: number, to: number): bigint {
  return value * 10n ** BigInt(to - from);
}

/** @throws SchemaError INVALID_DATA, also for nonexistent days, which Date would roll over into the next month */
function readUtc(value: string, text: string, expected: string): number {
  const date = new Date(text);
  const isReal = !Number.isNaN(date.getTime()) && date.toISOString().startsWith(text.replace(/Z$/, ''));
  return isReal ? date.getTime() : refuseData(`${show(value)} is not ${expected}`);
}

function readFraction(value: string, fraction: string, digits: number): string {
  const needed = withoutTrailingZeros(fraction);
  if (needed.length > digits)
    refuseData(`${show(value)} is more precise than the schema, which has ${digits} fractional-second digits`);
  return needed.padEnd(digits, '0');
}

function checkDate(date: Date): number {
  const ms = date.getTime();
  return Number.isNaN(ms) ? refuseData('the date is invalid') : ms;
}
