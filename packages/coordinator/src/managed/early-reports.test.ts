import { expect, it } from 'vitest';
import { EarlyReports } from './early-reports.ts';

function afterGiving(revokesFirst: boolean) {
  const reports = new EarlyReports<string, string>((report, given) => report.includes(given));
  reports.give('c', 0, 1000, revokesFirst);
  return reports;
}

it('a report without the new part counts after half a heartbeat interval', () => {
  expect(afterGiving(false).read('a', 499)).toBeUndefined();
  expect(afterGiving(false).read('a', 500)).toBe('a');
});

it('if the member has to revoke first, that time counts from its next report', () => {
  const reports = afterGiving(true);
  expect(reports.read(undefined, 2000)).toBeUndefined();
  expect(reports.read('a', 3000)).toBeUndefined();
  expect(reports.read(undefined, 3499)).toBeUndefined();
  expect(reports.read(undefined, 3500)).toBe('a');
  expect(afterGiving(true).read('a c', 1)).toBe('a c');
});
