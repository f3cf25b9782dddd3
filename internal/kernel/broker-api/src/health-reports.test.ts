import { expect, it } from 'vitest';
import type { ReportedProblem } from './apis/describe-health.ts';
import { describeIsolation, mergeHealthReports } from './health-reports.ts';

const problem = (kind: string, brokerId: number, peerId = -1) => ({ ...describeIsolation(brokerId, []), kind, peerId });

/** Merges the problems that broker 1 and the controller report. */
function merge(...views: readonly (readonly ReportedProblem[])[]): readonly string[] {
  const reports = views.map((problems, index) => ({ errorCode: 0, brokerId: index + 1, controllerId: 2, problems }));
  return mergeHealthReports(reports).map(({ broker, kind }) => `${broker} ${kind}`);
}

it('takes demotions from the controller', () => {
  expect(merge([problem('demoted', 3)], [problem('recovering', 3)])).toEqual(['3 recovering']);
  expect(merge([problem('slow', 3)], [problem('demoted', 3)])).toEqual(['3 demoted']);
});

it('names a bad link once', () => {
  expect(merge([problem('slow', 1, 3)], [problem('slow', 3, 1)])).toEqual(['3 slow']);
});

it('keeps what only one broker knows', () => {
  const merged = merge([problem('failed_logs', 1), problem('slow', 2)], [problem('failed_logs', 2)]);
  expect(merged).toEqual(['1 failed_logs', '2 failed_logs', '2 slow']);
});
