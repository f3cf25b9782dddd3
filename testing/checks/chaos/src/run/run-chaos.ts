import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { machineMs } from '@streambus-testing/harness';
import { injectFaults } from '../nemesis/nemesis.ts';
import type { NemesisKind } from '../nemesis/nemesis-kinds.ts';
import { planFaults } from '../nemesis/schedule.ts';
import { type Availability, measureAvailability } from './availability.ts';
import type { Subject, Verdict } from './subject.ts';

/** What is to be run. */
export interface ChaosOptions {
  readonly kind: NemesisKind;
  readonly seed: number;
  readonly durationMs: number;
  /** Whether the directory stays in any case. Default: only if something does not hold. */
  readonly keep?: boolean;
  /** Makes what the nemesis is let loose on. @param directory - empty, for all that it writes */
  readonly createSubject: (directory: string) => Subject;
}

/** What came of a run. */
export interface ChaosReport extends Omit<Verdict, 'acknowledgedMs'>, Availability {
  readonly kind: NemesisKind;
  readonly seed: number;
  readonly durationMs: number;
  /** Faults by kind. */
  readonly faults: Readonly<Record<string, number>>;
  /** By how much the nemesis was late at most: on a busy machine faults last longer than planned. */
  readonly maxDelayMs: number;
  /** Where disks, diaries, histories and the journal of the nemesis are, if they were kept. */
  readonly directory: string | undefined;
}

/** Lets a nemesis loose on a subject under load, heals everything, and checks the history. */
export async function runChaos({
  kind,
  seed,
  durationMs,
  keep = false,
  createSubject,
}: ChaosOptions): Promise<ChaosReport> {
  const directory = await mkdtemp(join(tmpdir(), 'streambus-chaos-'));
  await using running = new AsyncDisposableStack();
  const subject = running.use(createSubject(directory));
  const { nodes, clients, paceMs } = subject.victims;
  const schedule = planFaults({ seed, kind, durationMs, nodes, clients, paceMs });
  await subject.begin();
  const beganMs = machineMs();
  const { journal, counts, maxDelayMs } = await injectFaults(schedule, subject.victims);
  const { acknowledgedMs, findings, ...verdict } = await subject.evaluate();
  // Its processes write to the directory until they end.
  await running.disposeAsync();
  const idle = [
    ...(journal.length > 1 ? [] : ['no fault was injected']),
    ...(acknowledgedMs.length > 0 ? [] : ['no operation was acknowledged']),
  ];
  const all = [...idle, ...findings];
  await writeFile(join(directory, 'nemesis.jsonl'), journal.map((entry) => `${JSON.stringify(entry)}\n`).join(''));
  await writeFile(join(directory, 'findings.txt'), all.join('\n'));
  const isKept = keep || all.length > 0;
  if (!isKept) await rm(directory, { recursive: true });
  const availability = measureAvailability(acknowledgedMs, schedule.phases, beganMs);
  return {
    kind,
    seed,
    durationMs,
    faults: counts,
    maxDelayMs,
    ...verdict,
    ...availability,
    findings: all,
    directory: isKept ? directory : undefined,
  };
}
