import { batchHeaderBytes, createRecordCursor, encodeRecordBatch, jobHeaders } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { type JobOptions, JobOptionsReader } from './job-options.ts';

it('reads the options once for each run of jobs with equal headers', () => {
  const records = ['2', '2', '3', undefined, '3'].map((value) => ({
    headers: value ? [{ key: jobHeaders.attempts, value }] : [],
  }));
  const section = encodeRecordBatch(records).subarray(batchHeaderBytes);
  const reader = new JobOptionsReader(section, 0);
  const options: JobOptions[] = [];
  for (const cursor = createRecordCursor(section); cursor.next();) options.push(reader.read(cursor));
  expect(options.map(({ maxAttempts }) => maxAttempts)).toEqual([2, 2, 3, 0, 3]);
  expect(options[1]).toBe(options[0]);
});
