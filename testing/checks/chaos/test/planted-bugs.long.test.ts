import { it } from 'vitest';
import { KafkaSubject } from '../src/kafka/kafka-subject.ts';
import { preloadOf } from './support/broker-bugs.ts';
import { expectFinding } from './support/runs.ts';

it.each([
  {
    bug: 'a leader that acknowledges before the in-sync replicas have a record',
    preload: preloadOf('acknowledge-early'),
    finding: /^lost-write/m,
  },
  {
    bug: 'a leader from outside of the in-sync replicas',
    preload: preloadOf('elect-outside-isr'),
    finding: /^lost-write/m,
  },
  {
    bug: 'a high watermark that is ahead of the in-sync replicas',
    preload: preloadOf('high-watermark-ahead'),
    finding: /^vanished-read/m,
  },
  {
    bug: 'a new leader that reports a wrong earliest offset',
    preload: preloadOf('earliest-offset-ahead'),
    finding: /the earliest offset is not 0/,
  },
])('a run finds $bug', { timeout: 900_000 }, ({ preload, finding }) =>
  expectFinding(finding, 2, (seed) => {
    const createSubject = (directory: string) =>
      new KafkaSubject({ directory, seed, cuttable: false, paceMs: 1000, preload });
    return { kind: 'kill', durationMs: 12_000, createSubject };
  }),
);
