import { expect, it, vi } from 'vitest';
import { parseSchema } from '../../src/index.ts';

it.each([
  ['date', '2027-02-28T23:00Z', -60, 1],
  ['date', '2027-03-01T00:00Z', -60, 0],
  ['date', '2027-03-01T05:00Z', 300, 0],
  ['local-timestamp-millis', '2027-03-01T08:00Z', -60, 1],
  ['local-timestamp-millis', '2027-03-01T08:00Z', 0, 0],
  ['timestamp-millis', '2027-03-01T08:00Z', -60, 0],
])('a %s from %s at offset %d causes %d warnings', (logicalType, time, offset, warnings) => {
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  using _ = vi.spyOn(Date.prototype, 'getTimezoneOffset').mockReturnValue(offset);
  parseSchema('AVRO', JSON.stringify({ type: logicalType === 'date' ? 'int' : 'long', logicalType })).encode(
    new Date(time),
  );
  expect(warn).toHaveBeenCalledTimes(warnings);
});
