import { type Zone, zoneOf } from './zone.ts';

/** A cron expression that cannot be used. */
export class CronError extends Error {
  override readonly name = 'CronError';
}

/** The times of a schedule. */
export interface CronTimes {
  /**
   * Returns the first time after `afterMs`, as Unix time in milliseconds; undefined if there is none within 41 years.
   */
  next(afterMs: number): number | undefined;
}

/** Returns the last time up to `untilMs`. It bisects, because there may be millions. @param firstMs - a time up to then */
export function latestTime(times: CronTimes, firstMs: number, untilMs: number): number {
  let latestMs = firstMs;
  for (let highMs = untilMs; latestMs < highMs;) {
    const middleMs = Math.floor((latestMs + highMs) / 2);
    const nextMs = times.next(middleMs);
    if (nextMs !== undefined && nextMs <= untilMs) latestMs = nextMs;
    else highMs = middleMs;
  }
  return latestMs;
}

/** Whether an expression has what brokers below metadata level 14 cannot read: intervals, `?`, `L`, `#`, and ranges up to Sunday. */
export function isExtended(expression: string): boolean {
  return /@every|[?#]|(?<![a-z])l\b|(?:\d|sun|mon|tue|wed|thu|fri|sat)l\b|(?:[1-7]|mon|tue|wed|thu|fri|sat)-(?:sun|0+)\b/i.test(
    expression,
  );
}

interface Field {
  readonly name: string;
  readonly min: number;
  readonly max: number;
  /** Names for the values from `min` on. */
  readonly names?: readonly string[];
}

const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const weekdays = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const dayField: Field = { name: 'day of the month', min: 1, max: 31 };
/** 7 is Sunday too. */
const weekdayField: Field = { name: 'day of the week', min: 0, max: 7, names: weekdays };
const fields: readonly Field[] = [
  { name: 'minute', min: 0, max: 59 },
  { name: 'hour', min: 0, max: 23 },
  dayField,
  { name: 'month', min: 1, max: 12, names: months },
  weekdayField,
];

const shortForms: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '@hourly': '0 * * * *',
    '@daily': '0 0 * * *',
    '@midnight': '0 0 * * *',
    '@weekly': '0 0 * * 0',
    '@monthly': '0 0 1 * *',
    '@yearly': '0 0 1 1 *',
    '@annually': '0 0 1 1 *',
  }),
);

/** The only names of three letters in the tz database. */
const threeLetterZones = ['CET', 'EET', 'EST', 'GMT', 'HST', 'MET', 'MST', 'PRC', 'ROC', 'ROK', 'UCT', 'UTC', 'WET'];

const intervalUnits: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const minIntervalMs = 100;
/** Enough to list every value of every field. */
const defaultMaxLength = 1000;
const maxQuotedLength = 60;

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;
/** A given weekday on 29 February can be 40 years away. */
const maxDays = 41 * 366;
/** Older brokers cannot load a schedule that has no time in this period. */
const requiredPeriod = { fromMs: Date.UTC(2024, 0, 1), days: 9 * 366 };

/**
 * Parses a cron expression of five fields: minute, hour, day of the month, month, day of the week. If both days are
 * restricted, either has to match; as in Unix, a field that begins with `*` does not count as restricted. `@every 90s`
 * is an interval.
 *
 * On the days on which clocks change, a time that does not exist is moved to the first one after the gap, and a time
 * that comes twice counts once. An expression for every hour follows the real time instead: it skips the gap and
 * repeats the hour.
 *
 * @throws CronError for an invalid expression or time zone, and for one that matches never or too rarely
 */
export function parseCron(expression: string, timeZone: string): CronTimes {
  const zone = readZone(timeZone);
  if (/^\s*@every\b/i.test(expression)) return parseInterval(expression);
  const texts = fieldsOf(expression);
  if (texts.length !== fields.length) {
    const message = `${quote(expression)} has ${texts.length} fields; a cron expression has ${fields.length}: minute, hour, day of the month, month, day of the week`;
    throw new CronError(message);
  }
  const [minutes = [], hours = [], days = [], monthNumbers = [], weekdayNumbers = []] = fields.map((field, index) =>
    parseField(field, texts[index] ?? ''),
  );
  const partsOf = (index: number): string[] => texts[index]?.split(',') ?? [];
  const cron = new Cron(
    {
      times: hours.flatMap((hour) => minutes.map((minute) => hour * hourMs + minute * minuteMs)),
      isHourly: hours.length === 24,
      days: new Set(days),
      isOnLastDay: partsOf(2).some((part) => lastDay.test(part)),
      nthWeekdays: new Set(partsOf(4).flatMap(readNthWeekday)),
      months: new Set(monthNumbers),
      weekdays: new Set(weekdayNumbers.map((day) => day % 7)),
      matchesEitherDay: !texts[2]?.startsWith('*') && !texts[4]?.startsWith('*'),
    },
    zone,
  );
  if (cron.next(requiredPeriod.fromMs, requiredPeriod.days) !== undefined) return cron;
  const reason =
    cron.next(requiredPeriod.fromMs) === undefined
      ? `never matches: no date in the month ${quote(texts[3])} has both the day of the month ${quote(texts[2])} and the day of the week ${quote(texts[4])}`
      : 'matches too rarely: it must match in a year from 2024 to 2032';
  throw new CronError(`${quote(expression)} ${reason}`);
}

/**
 * Checks the times of a new schedule. Stored schedules only have to pass {@link parseCron}, so that they keep running.
 *
 * @throws CronError
 */
export function checkNewCron(expression: string, timeZone: string, maxLength: number = defaultMaxLength): void {
  if (expression.length > maxLength)
    throw new CronError(
      `the cron expression has ${expression.length} characters; the limit is ${maxLength} (schedules.max.cron.length)`,
    );
  checkTimeZone(timeZone);
  parseCron(expression, timeZone);
  checkSteps(expression);
}

function quote(text = ''): string {
  return JSON.stringify(text.length > maxQuotedLength ? `${text.slice(0, maxQuotedLength)}…` : text);
}

function fieldsOf(expression: string): string[] {
  const texts = (shortForms.get(expression.trim().toLowerCase()) ?? expression).trim().split(/\s+/);
  return texts.map((text, index) => (text === '?' && (index === 2 || index === 4) ? '*' : text));
}

/** The times are the multiples of the interval in Unix time, so that they do not depend on when it was stored. */
function parseInterval(expression: string): CronTimes {
  const [, amount, unit = ''] = /^\s*@every\s+(\d+)(ms|s|m|h|d)\s*$/.exec(expression) ?? [];
  const intervalMs = Number(amount) * (intervalUnits[unit] ?? 0);
  if (intervalMs >= minIntervalMs && intervalMs <= 366 * dayMs)
    return { next: (afterMs) => (Math.floor(afterMs / intervalMs) + 1) * intervalMs };
  throw new CronError(
    `the interval is ${quote(expression)}; it must be from ${minIntervalMs}ms to 366d, such as "@every 90s" (ms, s, m, h or d)`,
  );
}

/**
 * Refuses a step that is longer than its field: every 90th minute of an hour is hourly.
 *
 * @throws CronError
 */
export function checkSteps(expression: string): void {
  for (const [index, text] of fieldsOf(expression).entries()) {
    const field = fields[index];
    const steps = Array.from(text.matchAll(/\/(\d+)/g), ([, step]) => Number(step));
    if (field === undefined || steps.every((step) => step <= field.max - field.min + 1)) continue;
    throw new CronError(
      `the ${field.name} is ${quote(text)}; a step must not exceed ${field.max - field.min + 1}. For a longer one, use an interval such as "@every 90m"`,
    );
  }
}

const lastDay = /^l$/i;
const nthWeekday = /^([0-7]|[a-z]{3})(?:#([1-5])|l)$/i;

/** Numbers the 42 weekdays of a month. @param nth - from 1; 0 for the last one */
function nthWeekdayOf(weekday: number, nth: number): number {
  return nth * 7 + weekday;
}

/** Reads `mon#2` and `5L`. @returns nothing for other parts of the field */
function readNthWeekday(part: string): number[] {
  const [, day, nth] = nthWeekday.exec(part) ?? [];
  if (day === undefined) return [];
  return [nthWeekdayOf(numberOf(weekdayField, day, part) % 7, Number(nth ?? 0))];
}

/**
 * Refuses the abbreviations that ICU accepts beside the tz database, where `BST` is Bangladesh and `AST` Alaska.
 *
 * @throws CronError
 */
function checkTimeZone(timeZone: string): void {
  // Whether ICU accepts other characters depends on its version, and every broker must be able to load the schedule.
  if (!/^[\w/+:-]+$/.test(timeZone)) throw unknownZone(timeZone);
  if (!/^[a-z]{3}$/i.test(timeZone) || threeLetterZones.includes(timeZone.toUpperCase())) return;
  const reason = 'abbreviations are ambiguous; use a name such as Europe/London, or UTC';
  throw new CronError(`${quote(timeZone)} is not a time zone of the tz database: ${reason}`);
}

function readZone(timeZone: string): Zone {
  try {
    return zoneOf(timeZone);
  } catch {
    throw unknownZone(timeZone);
  }
}

function unknownZone(timeZone: string): CronError {
  return new CronError(`${quote(timeZone)} is not a time zone; use a name such as Europe/Berlin or UTC`);
}

/** Returns the values of a field in ascending order. */
function parseField(field: Field, text: string): readonly number[] {
  const found = new Set<number>();
  for (const part of text.split(',')) {
    if ((field === dayField && lastDay.test(part)) || (field === weekdayField && nthWeekday.test(part))) continue;
    const { from, to, by } = parseRange(field, part);
    for (let value = from; value <= to; value += by) found.add(value);
  }
  return [...found].sort((one, other) => one - other);
}

function parseRange(field: Field, part: string): { readonly from: number; readonly to: number; readonly by: number } {
  const [, range, first, last, step] = /^(\*|([a-z\d]+)(?:-([a-z\d]+))?)(?:\/(\d+))?$/i.exec(part) ?? [];
  if (range === undefined) throw invalid(field, part);
  const from = first === undefined ? field.min : numberOf(field, first, part);
  // "5/15" begins at 5; "*/15" at the beginning.
  const open = first === undefined || step !== undefined ? field.max : from;
  const end = last === undefined ? open : numberOf(field, last, part);
  const to = field === weekdayField && end === 0 && from > 0 ? field.max : end;
  const by = Number(step ?? 1);
  if (to < from || by < 1) throw invalid(field, part);
  return { from, to, by };
}

function numberOf(field: Field, text: string, part: string): number {
  const named = field.names?.indexOf(text.toLowerCase()) ?? -1;
  const value = named >= 0 ? named + field.min : /^\d{1,2}$/.test(text) ? Number(text) : Number.NaN;
  if (value >= field.min && value <= field.max) return value;
  throw invalid(field, part);
}

function invalid({ name, min, max, names }: Field, part: string): CronError {
  const examples = names === undefined ? '' : `, names such as ${names[1]}`;
  return new CronError(
    `the ${name} is ${quote(part)}; it must consist of numbers from ${min} to ${max}${examples}, ascending ranges (1-5), lists (1,3) and steps (*/2)`,
  );
}

interface CronRules {
  /** Times of the day in milliseconds, in ascending order. */
  readonly times: readonly number[];
  readonly isHourly: boolean;
  readonly days: ReadonlySet<number>;
  readonly isOnLastDay: boolean;
  readonly nthWeekdays: ReadonlySet<number>;
  readonly months: ReadonlySet<number>;
  readonly weekdays: ReadonlySet<number>;
  readonly matchesEitherDay: boolean;
}

class Cron implements CronTimes {
  readonly #rules: CronRules;
  readonly #zone: Zone;

  constructor(rules: CronRules, zone: Zone) {
    this.#rules = rules;
    this.#zone = zone;
  }

  next(afterMs: number, withinDays = maxDays): number | undefined {
    const today = Math.floor((afterMs + this.#zone.offsetAt(afterMs)) / dayMs);
    // A time that belongs to yesterday can occur after midnight if the clocks changed at midnight.
    for (let day = today - 1; day < today + withinDays; day++) {
      const found = this.#isDay(day) ? this.#nextOn(day * dayMs, afterMs) : undefined;
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** @param day - in days since the Unix epoch */
  #isDay(day: number): boolean {
    const {
      months: wantedMonths,
      days,
      weekdays: wantedWeekdays,
      isOnLastDay,
      nthWeekdays,
      matchesEitherDay,
    } = this.#rules;
    const date = new Date(day * dayMs);
    if (!wantedMonths.has(date.getUTCMonth() + 1)) return false;
    const isNextMonthIn = (later: number): boolean =>
      new Date((day + later) * dayMs).getUTCMonth() !== date.getUTCMonth();
    const isNth = (nth: number): boolean => nthWeekdays.has(nthWeekdayOf(date.getUTCDay(), nth));
    const isDate = days.has(date.getUTCDate()) || (isOnLastDay && isNextMonthIn(1));
    const isWeekday =
      wantedWeekdays.has(date.getUTCDay()) || isNth(Math.ceil(date.getUTCDate() / 7)) || (isNth(0) && isNextMonthIn(7));
    return matchesEitherDay ? isDate || isWeekday : isDate && isWeekday;
  }

  /** @param startMs - the local beginning of the day, as if it were in UTC */
  #nextOn(startMs: number, afterMs: number): number | undefined {
    const { times, isHourly } = this.#rules;
    const first = this.#zone.offsetAt(startMs - dayMs / 2);
    const last = this.#zone.offsetAt(startMs + 1.5 * dayMs);
    if (first === last) {
      const time = times.find((each) => startMs + each - first > afterMs);
      return time === undefined ? undefined : startMs + time - first;
    }
    const [least, most] = [Math.min(first, last), Math.max(first, last)];
    let found: number | undefined;
    for (const time of times) {
      const localMs = startMs + time;
      if (localMs - least <= afterMs) continue;
      if (found !== undefined && localMs - most >= found) break;
      for (const ms of this.#zone.instantsOf(localMs, isHourly ? 'real' : 'once'))
        if (ms > afterMs && (found === undefined || ms < found)) found = ms;
    }
    return found;
  }
}
