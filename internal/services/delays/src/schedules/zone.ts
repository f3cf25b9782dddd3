/** A time zone of the IANA database. */
export interface Zone {
  /** How far its clocks are ahead of UTC, in milliseconds. */
  offsetAt(ms: number): number;
  /**
   * Converts a local time to instants.
   *
   * @param localMs - the local time, as if it were UTC
   * @param mode - at a DST change, `real` returns no instant or two; `once` returns the end of the gap, or the first
   * occurrence
   */
  instantsOf(localMs: number, mode: 'real' | 'once'): readonly number[];
}

const dayMs = 24 * 60 * 60 * 1000;
const fields = ['year', 'month', 'day', 'hour', 'minute', 'second'] as const;

/** The offsets that `Intl` accepts as time zones. U+2212 is the minus sign. */
const fixedOffset = /^([+\u2212-])([01]\d|2[0-3])(?::?([0-5]\d))?$/;

/** The zones of the tz database by lowercase name: a formatter takes much memory, and many schedules share a zone. */
const zones = new Map<string, Zone>();

/** @throws RangeError for an unknown name */
export function zoneOf(timeZone: string): Zone {
  const [, sign, hours, minutes = 0] = fixedOffset.exec(timeZone) ?? [];
  if (sign !== undefined) {
    const offsetMs = (sign === '+' ? 1 : -1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
    return { offsetAt: () => offsetMs, instantsOf: (localMs) => [localMs - offsetMs] };
  }
  const key = timeZone.toLowerCase();
  const zone = zones.get(key) ?? createZone(timeZone);
  zones.set(key, zone);
  return zone;
}

function createZone(timeZone: string): Zone {
  const format = new Intl.DateTimeFormat('en-US', {
    timeZone,
    calendar: 'gregory',
    numberingSystem: 'latn',
    hourCycle: 'h23',
    year: 'numeric',
    month: 'numeric',
    day: 'numeric',
    hour: 'numeric',
    minute: 'numeric',
    second: 'numeric',
  });

  const offsetAt = (ms: number): number => {
    const parts = format.formatToParts(ms);
    const [year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0] = fields.map((field) =>
      Number(parts.find(({ type }) => type === field)?.value),
    );
    return Date.UTC(year, month - 1, day, hour, minute, second) - Math.floor(ms / 1000) * 1000;
  };

  /** The time of the change between two moments with different offsets. */
  const changeBetween = (fromMs: number, toMs: number): number => {
    const before = offsetAt(fromMs);
    let low = fromMs;
    let high = toMs;
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2);
      if (offsetAt(middle) === before) low = middle;
      else high = middle;
    }
    return high;
  };

  return {
    offsetAt,
    instantsOf(localMs, mode) {
      const offsets = new Set([offsetAt(localMs - dayMs), offsetAt(localMs + dayMs)]);
      const found = [...offsets]
        .map((offset) => localMs - offset)
        .filter((ms) => ms + offsetAt(ms) === localMs)
        .sort((one, other) => one - other);
      if (mode === 'real') return found;
      return found.length > 0 ? found.slice(0, 1) : [changeBetween(localMs - dayMs, localMs + dayMs)];
    },
  };
}
