import { noNamespaces } from '@streambus-testing/namespaces';
import { describe, expect, it } from 'vitest';
import { describeReport } from '../src/cli/describe-report.ts';
import { KafkaSubject } from '../src/kafka/kafka-subject.ts';
import { runChaos } from '../src/run/run-chaos.ts';
import { runUntilFound } from './support/run-until-found.ts';

/*
 * A taste of what `pnpm chaos` does to brokers for as long as one likes, and proof that it would find what Kafka must not do.
 */
const timeout = 600_000;

const cuttable = noNamespaces === undefined;
const kind = cuttable ? 'mixed' : 'kill';

it.for([
  { isSecured: false, isVaried: true, with: 'with ids from 0, tiny segments and no tail cache' },
  { isSecured: true, isVaried: false, with: 'with TLS and logins' },
])(
  `three brokers $with under a nemesis that is ${kind}: Kafka clients see nothing that they must not`,
  { timeout },
  async ({ isSecured, isVaried }, { annotate }) => {
    const createSubject = (folder: string) => new KafkaSubject({ folder, seed: 1, cuttable, isSecured, isVaried });
    const report = await runChaos({ kind, seed: 1, durationMs: 20_000, createSubject });
    await annotate(describeReport(report));
    expect(report.findings, describeReport(report)).toEqual([]);
    expect(Object.values(report.faults).reduce((sum, count) => sum + count)).toBeGreaterThan(1);
  },
);

const plantedBugs = [
  {
    bug: 'a leader that acknowledges before the in-sync replicas have it',
    preload: new URL('./planted/brokers/acknowledge-early.ts', import.meta.url),
    finding: /^lost-write/m,
  },
  {
    bug: 'a leader from outside of the in-sync replicas',
    preload: new URL('./planted/brokers/elect-outside-isr.ts', import.meta.url),
    finding: /^lost-write/m,
  },
  {
    bug: 'a high watermark that is ahead of the in-sync replicas',
    preload: new URL('./planted/brokers/high-watermark-ahead.ts', import.meta.url),
    finding: /^vanished-read/m,
  },
];

describe('a run finds', () => {
  it.each(plantedBugs)('$bug, within a few times 12 s of kills', { timeout }, async ({ preload, finding }) => {
    const found = await runUntilFound(finding, 2, (seed) => {
      const createSubject = (folder: string) =>
        new KafkaSubject({ folder, seed, cuttable: false, paceMs: 1000, preload });
      return { kind: 'kill', durationMs: 12_000, createSubject };
    });
    expect(found).toMatch(finding);
  });
});
