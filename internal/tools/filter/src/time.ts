import { refuseFilter } from './tokens.ts';

/**
 * Parses a date or a number as Unix time in milliseconds.
 *
 * @param timeZone - the zone for a date that specifies none, such as `Asia/Tokyo`
 * @throws FilterError
 */
export function timeOf(text: string, at: number, timeZone: string): number {
  if (/^\d{5,}$/.test(text)) return Number(text);
  const hasZone = /\d(z|[+-]\d\d:?\d\d)$/i.test(text) && text.includes(':');
  const date = text.replace(' ', 'T');
  const time = Date.parse(hasZone || !date.includes(':') ? date : `${date}Z`);
  if (Number.isNaN(time)) {
    return refuseFilter(`${JSON.stringify(text)} is not a time; example: 2026-12-20T19:15:00Z`, at);
  }
  if (hasZone) return time;
  // Applying the offset twice also gives the right result near a DST change.
  return time - offsetOf(timeZone, time - offsetOf(timeZone, time));
}

/** By how many milliseconds the clocks of a zone are ahead of UTC. */
function offsetOf(timeZone: string, timeMs: number): number {
  const parts = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }).formatToParts(timeMs);
  const name = parts.find(({ type }) => type === 'timeZoneName')?.value ?? '';
  const [, sign, hours = 0, minutes = 0, seconds = 0] = /([+-])(\d\d):(\d\d)(?::(\d\d))?/.exec(name) ?? [];
  return (sign === '-' ? -1000 : 1000) * (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds));
}
