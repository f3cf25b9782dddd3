import { expect, it } from 'vitest';
import { withoutMarks } from './mirror-marks.ts';

const set = (key: string, value: string) => ({ operation: 'set', key, value }) as const;

it('replaces the settings of a copy without writing those of its mirror, which may have changed', () => {
  const present = new Map([
    ['mirror.name', 'old'],
    ['retention.ms', '1000'],
    ['segment.ms', '1000'],
    ['streambus.mirror.transactions', '0:3'],
  ]);
  const wanted = { replace: true, changes: [set('mirror.name', 'old'), set('retention.ms', '2000')] };
  expect(withoutMarks(wanted, present)).toEqual({
    replace: false,
    changes: [{ operation: 'delete', key: 'segment.ms' }, set('retention.ms', '2000')],
  });
});

it('replaces all settings of another topic', () => {
  const wanted = { replace: true, changes: [set('retention.ms', '2000')] };
  expect(withoutMarks(wanted, new Map([['segment.ms', '1000']]))).toEqual(wanted);
});
