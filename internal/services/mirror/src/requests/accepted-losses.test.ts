import { type LogFields, silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { AcceptedLosses } from './accepted-losses.ts';

it('logs every loss, and remembers those of the latest stops', () => {
  const logged: unknown[] = [];
  const logger = { ...silentLogger, warn: (fields: LogFields) => void logged.push(fields['missing']) };
  const losses = new AcceptedLosses({ clock: createManualClock(), logger });
  const missing = Array.from({ length: 45 }, (_, partition) => `orders-${partition}`);
  losses.record('old', missing);
  expect(logged.flat()).toEqual(missing);
  expect(losses.describe('old')).toEqual(missing.map((loss) => expect.stringContaining(loss)));
  for (let stop = 0; stop < 16; stop++) losses.record('other', ['mails-0']);
  expect(losses.describe('old')).toEqual([]);
});
