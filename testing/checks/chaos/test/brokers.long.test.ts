import { expect, it } from 'vitest';
import { KafkaSubject } from '../src/kafka/kafka-subject.ts';
import { cuttable, durationMsOf, expectNoFindings, faults, kind, seed } from './support/runs.ts';

// This one runs for every change, so it is short.
it(`three brokers with ids from 0, tiny segments and no tail cache show no anomalies under ${faults}`, {
  timeout: 600_000,
}, async () => {
  const createSubject = (directory: string) => new KafkaSubject({ directory, seed, cuttable, isVaried: true });
  const report = await expectNoFindings({ kind, durationMs: durationMsOf(12), createSubject });
  expect(Object.values(report.faults).reduce((sum, count) => sum + count)).toBeGreaterThan(1);
});
