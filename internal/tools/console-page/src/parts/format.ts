const count = new Intl.NumberFormat('en');
const short = new Intl.NumberFormat('en', { notation: 'compact', maximumFractionDigits: 1 });
const list = new Intl.ListFormat('en');
const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** `1234567` as `1,234,567`. */
export function formatCount(value: number | bigint): string {
  return count.format(value);
}

/** `1` and `partition` as `1 partition`, `2` as `2 partitions`. */
export function countOf(value: number, noun: string): string {
  return `${formatCount(value)} ${noun}${value === 1 ? '' : 's'}`;
}

/** `broker` and `[1, 2]` as `brokers 1 and 2`. */
export function nameAll(noun: string, ids: readonly number[]): string {
  return `${noun}${ids.length === 1 ? '' : 's'} ${list.format(ids.map(String))}`;
}

/** `1234567` as `1.2M`, where room is short. */
export function formatShort(value: number): string {
  return short.format(value);
}

/** `1536` as `1.5 KiB`. */
export function formatBytes(bytes: number): string {
  let value = bytes;
  let unit = 0;
  while (Math.abs(value) >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit += 1;
  }
  return `${unit === 0 || value >= 100 ? Math.round(value) : Math.round(value * 10) / 10} ${units[unit]}`;
}

const steps = [
  [86_400_000, 'd'],
  [3_600_000, 'h'],
  [60_000, 'min'],
  [1000, 's'],
] as const;

/** `93784000` as `1 d 2 h`: the two largest units. */
export function formatDuration(ms: number): string {
  if (!Number.isFinite(ms)) return '∞';
  const first = steps.findIndex(([length]) => Math.abs(ms) >= length);
  if (first < 0) return `${Math.round(ms)} ms`;
  const [length, unit] = steps[first] ?? steps[3];
  const whole = Math.trunc(ms / length);
  const next = steps[first + 1];
  const rest = next === undefined ? 0 : Math.trunc(Math.abs(ms % length) / next[0]);
  return rest === 0 || next === undefined ? `${whole} ${unit}` : `${whole} ${unit} ${rest} ${next[1]}`;
}

const two = (value: number): string => String(value).padStart(2, '0');

/** The date and time of this browser's zone, to the millisecond: `2026-12-20 19:15:03.123`. */
export function formatTime(ms: number): string {
  const time = new Date(ms);
  if (Number.isNaN(time.getTime())) return String(ms);
  const date = `${time.getFullYear()}-${two(time.getMonth() + 1)}-${two(time.getDate())}`;
  const clock = `${two(time.getHours())}:${two(time.getMinutes())}:${two(time.getSeconds())}`;
  return `${date} ${clock}.${String(time.getMilliseconds()).padStart(3, '0')}`;
}
