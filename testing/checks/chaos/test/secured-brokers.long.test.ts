import { expect, it } from 'vitest';
import { KafkaSubject } from '../src/kafka/kafka-subject.ts';
import { cuttable, durationMsOf, expectNoFindings, faults, kind, seed } from './support/runs.ts';

it(`three brokers with TLS and authentication show no anomalies under ${faults}`, { timeout: 600_000 }, async () => {
  const createSubject = (directory: string) => new KafkaSubject({ directory, seed, cuttable, isSecured: true });
  const report = await expectNoFindings({ kind, durationMs: durationMsOf(40), createSubject });
  expect(Object.values(report.faults).reduce((sum, count) => sum + count)).toBeGreaterThan(1);
});
