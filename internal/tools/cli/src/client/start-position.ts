import { InvalidArgumentError } from 'commander';

/** The start position in a partition. */
export type StartPosition =
  | { readonly kind: 'beginning' }
  | { readonly kind: 'end' }
  | { readonly kind: 'offset'; readonly offset: bigint }
  | { readonly kind: 'time'; readonly timestamp: bigint }
  | { readonly kind: 'last'; readonly records: bigint };

/** Reads `--offset`: a number, `earliest` or `latest`. */
export function offsetOption(text: string): StartPosition {
  if (text === 'earliest') return { kind: 'beginning' };
  if (text === 'latest') return { kind: 'end' };
  if (/^\d{1,18}$/.test(text)) return { kind: 'offset', offset: BigInt(text) };
  throw new InvalidArgumentError('Allowed: an integer from 0, earliest, or latest.');
}

/** Reads `--offset` of `consume`, which also takes what kcat and rpk do: `beginning`, `start`, `end`, and `-N` for the last N. */
export function startOffsetOption(text: string): StartPosition {
  if (/^-\d{1,18}$/.test(text)) return { kind: 'last', records: -BigInt(text) };
  if (text === 'beginning' || text === 'start') return { kind: 'beginning' };
  return text === 'end' ? { kind: 'end' } : offsetOption(text);
}

/** The position before which reading ends in each partition. */
export type EndPosition = Extract<StartPosition, { readonly kind: 'offset' | 'time' }>;

/** Reads `--until-offset`. */
export function endOffsetOption(text: string): EndPosition {
  if (/^\d{1,15}$/.test(text)) return { kind: 'offset', offset: BigInt(text) };
  throw new InvalidArgumentError('Allowed: an integer from 0.');
}

/** Reads `--until`. Output up to a future time would look complete, and lack the records that are yet to come. */
export function endTimeOption(text: string, nowMs: number): EndPosition {
  const timeMs = readTime(text, nowMs);
  if (timeMs <= nowMs) return { kind: 'time', timestamp: BigInt(timeMs) };
  throw new InvalidArgumentError('Allowed: a time in the past; --exit-on-end reads up to now.');
}

const unitsMs: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const dateTime = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?)(Z|[+-]\d\d:?\d\d)?)?$/;

/** Reads `--since`: a duration, a date and time, or Unix time in milliseconds. */
export function timeOption(text: string, nowMs: number): StartPosition {
  return { kind: 'time', timestamp: BigInt(readTime(text, nowMs)) };
}

/** Reads `--to-datetime` like {@link timeOption}, except that a time without a zone is UTC, as in Kafka's tools. */
export function utcTimeOption(text: string, nowMs: number): StartPosition {
  const [, day, time = '00:00', zone = 'Z'] = dateTime.exec(text) ?? [];
  return timeOption(day === undefined ? text : `${day}T${time}${zone}`, nowMs);
}

/** Reads a time like {@link timeOption}, as Unix time in milliseconds. */
export function readTime(text: string, nowMs: number): number {
  const ms = agoMs(text, nowMs) ?? dateMs(text) ?? epochMs(text);
  if (ms !== undefined) return Math.max(0, Math.round(ms));
  throw new InvalidArgumentError(
    'Allowed: how long ago (90s, 15m, 2h, 7d), a date and time such as 2026-03-31T08:00Z (without a zone: local time), or Unix time in milliseconds.',
  );
}

function agoMs(text: string, nowMs: number): number | undefined {
  const durationMs = readDuration(text) ?? isoDurationMs(text);
  return durationMs === undefined ? undefined : nowMs - durationMs;
}

/** Reads `90s`, `15m`, `2h` and `7d`, in milliseconds. */
export function readDuration(text: string): number | undefined {
  const [, count, unit = ''] = /^(\d+(?:\.\d+)?)([smhd])$/.exec(text) ?? [];
  return count === undefined ? undefined : Number(count) * (unitsMs[unit] ?? 0);
}

/** Reads `P1DT2H30M`, as Kafka's tools want durations. */
function isoDurationMs(text: string): number | undefined {
  const [found, ...counts] = /^P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+)S)?)?$/.exec(text) ?? [];
  if (found === undefined || counts.every((count) => count === undefined)) return undefined;
  const [days = 0, hours = 0, minutes = 0, seconds = 0] = counts.map((count) => Number(count ?? 0));
  return (((days * 24 + hours) * 60 + minutes) * 60 + seconds) * 1000;
}

function dateMs(text: string): number | undefined {
  const [, day, time = '00:00', zone = ''] = dateTime.exec(text) ?? [];
  // JavaScript turns February 30 into March 2.
  if (day === undefined || new Date(`${day}T00:00Z`).toJSON()?.startsWith(day) !== true) return undefined;
  const ms = new Date(`${day}T${time}${zone}`).getTime();
  return Number.isNaN(ms) ? undefined : ms;
}

/** Numbers with fewer digits are probably seconds, and would be read as a time in 1970. */
function epochMs(text: string): number | undefined {
  return /^\d{12,16}$/.test(text) ? Number(text) : undefined;
}
