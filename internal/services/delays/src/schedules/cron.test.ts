import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it, vi } from 'vitest';
import { checkNewCron, checkSteps, isExtended, parseCron } from './cron.ts';

/** The next times, as clocks in the zone show them with their distance from UTC. */
function timesOf(expression: string, timeZone: string, after: string, count: number): string[] {
  const cron = parseCron(expression, timeZone);
  const found: string[] = [];
  for (let ms = Date.parse(after); found.length < count;) {
    ms = cron.next(ms) ?? Number.NaN;
    found.push(new Date(ms).toISOString().slice(0, 16));
  }
  return found;
}

describe('a cron expression', () => {
  it('comes true at the same local time on the days on which clocks change', () => {
    // Summer time in Berlin: from 29 March to 25 October 2026.
    expect(timesOf('0 7 * * *', 'Europe/Berlin', '2026-03-28T00:00Z', 3)).toEqual([
      ...['2026-03-28T06:00', '2026-03-29T05:00', '2026-03-30T05:00'],
    ]);
    expect(timesOf('0 7 * * *', 'Europe/Berlin', '2026-10-24T00:00Z', 3)).toEqual([
      ...['2026-10-24T05:00', '2026-10-25T06:00', '2026-10-26T06:00'],
    ]);
  });

  it('comes true once for a local time that does not exist, or comes twice', () => {
    expect(timesOf('30 2 * * *', 'Europe/Berlin', '2026-03-28T12:00Z', 2)).toEqual([
      ...['2026-03-29T01:00', '2026-03-30T00:30'],
    ]);
    expect(timesOf('30 2 * * *', 'Europe/Berlin', '2026-10-24T12:00Z', 2)).toEqual([
      ...['2026-10-25T00:30', '2026-10-26T01:30'],
    ]);
    expect(timesOf('0,30 2 * * *', 'America/New_York', '2026-03-08T00:00-05:00', 2)).toEqual([
      ...['2026-03-08T07:00', '2026-03-09T06:00'],
    ]);
  });

  it('for every hour follows the real time', () => {
    expect(timesOf('30 * * * *', 'Europe/Berlin', '2026-03-29T00:00Z', 3)).toEqual([
      ...['2026-03-29T00:30', '2026-03-29T01:30', '2026-03-29T02:30'],
    ]);
    expect(timesOf('30 * * * *', 'Europe/Berlin', '2026-10-25T00:00Z', 3)).toEqual([
      ...['2026-10-25T00:30', '2026-10-25T01:30', '2026-10-25T02:30'],
    ]);
    expect(timesOf('*/20 * * * *', 'Australia/Lord_Howe', '2026-04-04T14:30Z', 4)).toEqual([
      ...['2026-04-04T14:40', '2026-04-04T15:10', '2026-04-04T15:30', '2026-04-04T15:50'],
    ]);
  });

  it('can name days, and either day counts if both are given', () => {
    expect(timesOf('0 7 * * mon-fri', 'UTC', '2026-01-02T08:00Z', 2)).toEqual(['2026-01-05T07:00', '2026-01-06T07:00']);
    expect(timesOf('0 0 13 * 5', 'UTC', '2026-02-01T00:00Z', 3)).toEqual([
      ...['2026-02-06T00:00', '2026-02-13T00:00', '2026-02-20T00:00'],
    ]);
    expect(timesOf('0 0 29 feb *', 'UTC', '2026-01-01T00:00Z', 2)).toEqual(['2028-02-29T00:00', '2032-02-29T00:00']);
    expect(timesOf('@weekly', 'UTC', '2026-01-01T00:00Z', 1)).toEqual(['2026-01-04T00:00']);
    expect(timesOf('0 0 * * 7', 'UTC', '2026-01-01T00:00Z', 1)).toEqual(['2026-01-04T00:00']);
  });

  it.each([
    ['0 0 * * sat-sun', '2026-02-07T00:00', '2026-02-08T00:00', '2026-02-14T00:00'],
    ['0 0 L * *', '2026-02-28T00:00', '2026-03-31T00:00', '2026-04-30T00:00'],
    ['0 0 15,L * ?', '2026-02-15T00:00', '2026-02-28T00:00', '2026-03-15T00:00'],
    ['0 0 ? * mon#2', '2026-02-09T00:00', '2026-03-09T00:00', '2026-04-13T00:00'],
    ['0 0 * * 5L', '2026-02-27T00:00', '2026-03-27T00:00', '2026-04-24T00:00'],
    ['@every 90m', '2026-02-01T01:30', '2026-02-01T03:00', '2026-02-01T04:30'],
  ])('can be %s, which older brokers cannot read', (expression, ...times) => {
    expect(timesOf(expression, 'UTC', '2026-02-01T00:00Z', 3)).toEqual(times);
    expect(isExtended(expression)).toBe(true);
  });

  it.each(['0 7 * jul mon-fri', '0-0 7 * * 6-7', '@daily', '@annually'])(
    'can be %s on older brokers too',
    (expression) => {
      expect(isExtended(expression)).toBe(false);
    },
  );

  it.each([
    ['0 0 * feb thu#5', '2052-02-29T00:00', '2080-02-29T00:00', '2120-02-29T00:00'],
    ['0 0 * feb tue#5', '2028-02-29T00:00', '2056-02-29T00:00', '2084-02-29T00:00'],
    ['0 0 */31 jan mon', '2029-01-01T00:00', '2035-01-01T00:00', '2046-01-01T00:00'],
  ])('can be %s, whose times are decades apart', (expression, ...times) => {
    expect(timesOf(expression, 'UTC', '2026-02-01T00:00Z', 3)).toEqual(times);
  });

  it('is refused for a new schedule if a step is longer than its field', () => {
    expect(() => checkSteps('*/90 * * * *')).toThrow('a step must not exceed 60');
    expect(() => checkSteps('*/60 */24 * * *')).not.toThrow();
  });

  it.each([
    ['0 0 30 2 *', 'UTC', 'never matches'],
    ['0 0 */31 * 1L', 'UTC', 'has both the day of the month "*/31" and the day of the week "1L"'],
    ['0 0 31 4,6,9,11 *', 'UTC', 'never matches'],
    ['0 0 * feb fri#5', 'UTC', 'matches too rarely: it must match in a year from 2024 to 2032'],
    ['0 7 * *', 'UTC', 'has 4 fields'],
    ['60 7 * * *', 'UTC', 'the minute is "60"; it must consist of numbers from 0 to 59'],
    ['0 7-5 * * *', 'UTC', 'the hour is "7-5"'],
    ['0 7 15W * *', 'UTC', 'the day of the month is "15W"'],
    ['0 7 * * fri-mon', 'UTC', 'ascending ranges'],
    ['0 7 * * mon#6', 'UTC', 'the day of the week is "mon#6"'],
    ['@every 5ms', 'UTC', 'it must be from 100ms to 366d'],
    ['@every day', 'UTC', 'the interval is "@every day"'],
    ['*/0 7 * * *', 'UTC', 'the minute is "*/0"'],
    ['0 7 * * *', 'Europe/Bärlin', 'is not a time zone'],
  ])('is refused with the reason: %s in %s', (expression, timeZone, message) => {
    expect(() => parseCron(expression, timeZone)).toThrow(message);
  });

  it('comes true at the minutes that a search minute by minute finds', () => {
    const random = createSeededRandom(1);
    const zones = ['UTC', 'Asia/Kathmandu', 'America/St_Johns', 'Europe/Berlin', 'Pacific/Apia'];
    const field = (min: number, max: number): string => {
      const first = min + random.below(max - min + 1);
      const kinds = ['*', `*/${1 + random.below(max)}`, String(first), `${first}-${max}`, `${min},${first}`];
      return kinds[random.below(kinds.length)] ?? '*';
    };
    for (let run = 0; run < 150; run++) {
      const timeZone = zones[random.below(zones.length)] ?? 'UTC';
      const format = new Intl.DateTimeFormat('en-GB', {
        timeZone,
        hourCycle: 'h23',
        hour: 'numeric',
        minute: 'numeric',
      });
      const [minute, hour] = [field(0, 59), '*'];
      const cron = parseCron(`${minute} ${hour} * * *`, timeZone);
      const afterMs = Date.UTC(2026, random.below(12), 1 + random.below(28), random.below(24), random.below(60));
      const wanted = new Set<number>();
      for (let ms = afterMs + 60_000; wanted.size === 0; ms += 60_000) {
        const shown = Number(format.formatToParts(ms).find(({ type }) => type === 'minute')?.value);
        if (matches(minute, shown)) wanted.add(ms);
      }
      expect([cron.next(afterMs)], `${minute} ${hour} in ${timeZone} after ${afterMs}`).toEqual([...wanted]);
    }
  });
});

function matches(field: string, value: number): boolean {
  return field.split(',').some((part) => {
    const [range = '', step = '1'] = part.split('/');
    const [first = '0', last = first] = range === '*' ? ['0', '59'] : range.split('-');
    return value >= Number(first) && value <= Number(last) && (value - Number(first)) % Number(step) === 0;
  });
}

describe('a long expression', () => {
  const lastMondays = (count: number): string => Array(count).fill('1L').join();

  it('is refused for a new schedule, and quoted in part', () => {
    expect(() => checkNewCron(`0 0 * * ${lastMondays(10_000)}`, 'UTC')).toThrow('30007 characters; the limit is 1000');
    expect(() => checkNewCron(`0 0 */31 * ${lastMondays(300)}`, 'UTC')).toThrow(/^.{0,300}$/);
    expect(() => checkNewCron('@daily', 'x'.repeat(30_000))).toThrow(/^.{0,200}$/);
  });

  it('that is stored has the times of its short form, and finds them with the same work', () => {
    using spy = vi.spyOn(Date.prototype, 'getUTCDay');
    const [short, long] = [1, 10_000].map((count) => {
      spy.mockClear();
      return { times: timesOf(`0 0 * * ${lastMondays(count)}`, 'UTC', '2026-01-01', 3), calls: spy.mock.calls.length };
    });
    expect(long).toEqual(short);
  });
});

it('computes fixed offsets without a formatter, which would stay in memory', () => {
  using spy = vi.spyOn(Intl, 'DateTimeFormat');
  const minutes = ['+05:30', '+0530', '-08', '\u221208:00', '-00:00', '+23:59'].map(
    (zone) => (parseCron('@daily', zone).next(0) ?? 0) / 60_000,
  );
  expect(minutes).toEqual([1110, 1110, 480, 480, 1440, 1]);
  expect(spy).not.toHaveBeenCalled();
});

it.each(['+24:00', '+05:60', '+5', 'Asia/To\u212ayo'])('refuses the time zone %s', (zone) => {
  checkNewCron('@daily', 'Asia/Tokyo');
  expect(() => checkNewCron('@daily', zone)).toThrow('is not a time zone');
});
