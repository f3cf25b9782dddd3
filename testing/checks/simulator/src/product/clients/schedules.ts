import { Violation } from '../../invariants/invariant.ts';
import { copiesComplete, ownTopic } from '../model/item-history.ts';
import type { Site } from '../stage/site.ts';
import { streambus } from './command.ts';
import type { Program } from './program.ts';
import { insistOnReading } from './read-partition.ts';

/** Checks that a copy has the schedule of the administrator. */
export async function requireSchedule(program: Program, claim: string, site: Site): Promise<void> {
  for (; ; await program.sleep(1000)) {
    const { exitCode, stdout } = await streambus(program, `schedules list --json --bootstrap ${site.bootstrap}`);
    if (exitCode !== 0) continue;
    if (stdout.includes('"tick"')) return;
    throw new Violation(copiesComplete, `${claim}, and cluster ${site.name} lacks the schedule`);
  }
}

/** Waits for a new run in the cluster that the applications use, and checks that its topic has no run twice. */
export async function auditRuns(program: Program): Promise<void> {
  const { ledger, stage } = program;
  const site = ledger.home;
  const topicId = site.metadata?.topics.get(ownTopic)?.topicId;
  if (topicId === undefined) return;
  for (const sinceMs = stage.wallMs; ; await program.sleep(1000)) {
    const reading = await insistOnReading(program, { site, name: ownTopic, topicId, partition: 0 });
    const times = reading?.visible.map(({ dueMs }) => dueMs ?? 0) ?? [];
    const repeated = times.filter((time, at) => time > ledger.mayRepeatRunsUntilMs && times.indexOf(time) < at);
    if (repeated.length > 0)
      throw new Violation('Each Run Is Sent Once', `${reading?.label} has the runs of ${repeated} twice`);
    // After an accepted loss, the cluster need not have the schedule.
    // After a clock was ahead, the schedule continues from the time that it showed.
    const mayBeSilent = !ledger.scheduled.has(site) || stage.latestWallMs > stage.wallMs + 3000;
    const isExcused = mayBeSilent && stage.wallMs > sinceMs + 3000;
    if (isExcused || times.some((time) => time > sinceMs)) return stage.count('runs of schedules', times.length);
    program.note(`the schedule in cluster ${site.name} has sent no run since ${sinceMs}`);
  }
}
