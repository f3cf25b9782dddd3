import { expect, it } from 'vitest';
import { KafkaSubject } from '../src/kafka/kafka-subject.ts';
import { cuttable, durationMs, expectNoFindings, faults, kind, seed } from './support/runs.ts';

it(`three brokers with ids from 0, tiny segments and no tail cache show no anomalies under ${faults}`, {
  timeout: 600_000,
}, async () => {
  const createSubject = (folder: string) => new KafkaSubject({ folder, seed, cuttable, isVaried: true });
  const report = await expectNoFindings({ kind, durationMs, createSubject });
  expect(Object.values(report.faults).reduce((sum, count) => sum + count)).toBeGreaterThan(1);
});
