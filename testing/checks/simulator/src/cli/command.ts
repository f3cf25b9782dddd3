import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { describeLeaseFailure, runLeaseSwarm } from '../leases/lease-swarm.ts';
import {
  describeProductFailure,
  describeProductTally,
  isProductSubject,
  runProductSwarm,
} from '../product/product-swarm.ts';
import type { ProductSubject } from '../product/run/run-product.ts';
import type { Focus } from '../setup/configuration.ts';
import { configurationOf } from '../setup/draw-configuration.ts';
import { healthyKinds, lastingFaultKinds, type SickChoice, victimKinds } from '../setup/sick-kinds.ts';
import { type SubjectType, subjectTypes } from '../subjects/subject.ts';
import { describeFailure, describeTally } from '../swarm/describe-tally.ts';
import { runSwarm } from '../swarm/swarm.ts';
import type { SeedRange } from '../swarm/worker-pool.ts';

const usage = `pnpm sim --seed N [--trace] [--messages]        runs one seed; with a readable trace, with a line for every message
pnpm sim --seeds N [--from S] [--minutes M]     runs many, on all processors; ends with 1 if one fails
    [--workers W] [--stop-at-first] [--plant BUG]
both with --subject registers|metadata|brokers; without it, registers or metadata as the seed has it
both with --subject product: two clusters, an object store, all features, and an operator
both with --subject recovery: a majority is lost, and one broker is recovered
both with --subject leases: every way to consume and the producer, with one fault each
both with --subject sick: one fault stays, and every kind of call has to meet its bounds
    [--fault ${lastingFaultKinds}] [--victim controller|other] [--brokers 3|5] [--calls REGEXP]
both with --subject healthy: no broker may be demoted; with the same options
    [--fault ${healthyKinds}]
both with --disks: brokers whose disks lose what they have
both with --journal: brokers that lose their power, or whose disk ignores syncs, while they use the journal
both with --transactions: brokers whose clients use transactions
both with --groups: brokers whose clients are members of groups that the coordinator assigns
both with --demotions: a slow broker, and a second fault during its demotion or on its way back
both with --delays: brokers whose clients send records that are due later`;

/** @returns the exit code */
export async function run(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      seed: { type: 'string' },
      trace: { type: 'boolean', default: false },
      messages: { type: 'boolean', default: false },
      seeds: { type: 'string' },
      from: { type: 'string', default: '1' },
      minutes: { type: 'string' },
      workers: { type: 'string' },
      'stop-at-first': { type: 'boolean', default: false },
      plant: { type: 'string' },
      subject: { type: 'string' },
      fault: { type: 'string' },
      calls: { type: 'string' },
      victim: { type: 'string' },
      brokers: { type: 'string' },
      disks: { type: 'boolean', default: false },
      journal: { type: 'boolean', default: false },
      transactions: { type: 'boolean', default: false },
      groups: { type: 'boolean', default: false },
      demotions: { type: 'boolean', default: false },
      delays: { type: 'boolean', default: false },
    },
  });
  const staged = isProductSubject(values.subject) ? values.subject : undefined;
  const choice = choiceOf(values);
  if (values.subject === 'leases' && (values.seed ?? values.seeds ?? values.minutes) !== undefined)
    return await leases(values);
  if (values.seed !== undefined && staged !== undefined)
    return await replayProduct(staged, choice, integer('seed', values.seed), values);
  if (values.seed !== undefined) return await replay(integer('seed', values.seed), values);
  if (values.seeds === undefined && values.minutes === undefined) {
    console.error(usage);
    return 2;
  }
  return await (staged === undefined ? swarm(values) : swarmOfProduct(staged, choice, values));
}

function choiceOf(
  values: Partial<Record<'subject' | 'fault' | 'victim' | 'brokers' | 'calls', string>>,
): SickChoice | undefined {
  const { subject, fault, victim, brokers, calls } = values;
  if ((fault ?? victim ?? brokers ?? calls) === undefined) return undefined;
  if (subject !== 'sick' && subject !== 'healthy')
    throw new Error('--fault, --victim, --brokers and --calls go with --subject sick or healthy');
  const kinds: NonNullable<SickChoice['faults']> = subject === 'sick' ? lastingFaultKinds : healthyKinds;
  return {
    faults: fault?.split(',').map((name) => oneOf('fault', name, kinds)),
    victim: victim === undefined ? undefined : oneOf('victim', victim, victimKinds),
    brokers: brokers === undefined ? undefined : oneOf('brokers', brokers, [3, 5]),
    calls,
  };
}

function oneOf<T>(name: string, text: string, allowed: readonly T[]): T {
  const value = allowed.find((one) => String(one) === text);
  if (value === undefined) throw new Error(`--${name} is ${text}; it must be one of ${allowed.join(', ')}`);
  return value;
}

async function leases(
  values: SwarmArguments & { readonly seed?: string | undefined; readonly trace: boolean },
): Promise<number> {
  const { seed, trace, plant: planted } = values;
  const range = rangeOf(seed === undefined ? values : { ...values, from: seed, seeds: '1' });
  const { seeds, failed } = await runLeaseSwarm({ ...range, planted, stopAtFirst: values['stop-at-first'] });
  const lines = failed.flatMap((failure) => [...(trace ? failure.trace : []), describeLeaseFailure(failure)]);
  const text = `${[...lines, `${seeds} seeds of every way, ${failed.length} runs failed`].join('\n')}\n`;
  await new Promise((resolve) => process.stdout.write(text, resolve));
  return failed.length === 0 ? 0 : 1;
}

async function replayProduct(
  subject: ProductSubject,
  choice: SickChoice | undefined,
  seed: number,
  { trace, plant }: { readonly trace: boolean; readonly plant?: string | undefined },
): Promise<number> {
  let text = '';
  const { failed } = await runProductSwarm({
    subject,
    choice,
    from: seed,
    seeds: 1,
    maxMs: Number.POSITIVE_INFINITY,
    workers: 1,
    stopAtFirst: false,
    planted: plant,
    wantsTrace: trace,
    onReport: ({ lines, ...report }) => {
      text = `${[...lines, JSON.stringify(report, undefined, 2)].join('\n')}\n`;
    },
  });
  // The process exits next, and a pipe takes a long trace in parts.
  await new Promise((resolve) => process.stdout.write(text, resolve));
  return failed.length === 0 ? 0 : 1;
}

async function swarmOfProduct(
  subject: ProductSubject,
  choice: SickChoice | undefined,
  values: SwarmArguments,
): Promise<number> {
  const beganMs = performance.now();
  const tally = await runProductSwarm({
    subject,
    choice,
    ...rangeOf(values),
    stopAtFirst: values['stop-at-first'],
    planted: values.plant,
    onReport: (report, { runs, failed }) => {
      if (report.violation !== undefined) console.error(describeProductFailure(report));
      else if (report.summary.length > 0) console.error(`seed ${report.seed}: ${report.summary.join('; ')}`);
      if (runs % 100 > 0) return;
      console.error(
        `${runs} seeds after ${Math.round((performance.now() - beganMs) / 1000)} s, ${failed.length} failed`,
      );
    },
  });
  console.log(describeProductTally(tally, performance.now() - beganMs));
  return tally.failed.length === 0 ? 0 : 1;
}

async function replay(
  seed: number,
  {
    trace,
    messages,
    plant: bug,
    ...about
  }: {
    readonly trace: boolean;
    readonly messages: boolean;
    readonly plant?: string | undefined;
  } & About,
): Promise<number> {
  if (bug !== undefined) throw new Error('--plant goes with --seeds; to replay, give --from the seed and --seeds 1');
  const wantsTrace = trace || messages;
  // Swarms load the product in their workers only.
  const { runSeed } = await import('../run/run-seed.ts');
  const report = await runSeed(seed, {
    configuration: configurationOf(seed, ...aboutOf(about)),
    messages,
    ...(wantsTrace && { print: (line: string) => console.log(line) }),
  });
  const { configuration: _configuration, ...rest } = report;
  console.log(JSON.stringify(rest, undefined, 2));
  return report.violation === undefined ? 0 : 1;
}

interface About {
  readonly subject?: string | undefined;
  readonly disks: boolean;
  readonly journal: boolean;
  readonly transactions: boolean;
  readonly groups: boolean;
  readonly delays: boolean;
  readonly demotions: boolean;
}

interface SwarmArguments extends About {
  readonly seeds?: string | undefined;
  readonly from: string;
  readonly minutes?: string | undefined;
  readonly workers?: string | undefined;
  readonly 'stop-at-first': boolean;
  readonly plant?: string | undefined;
}

/** What the clusters are for, and what goes wrong there. */
function aboutOf({
  subject,
  disks,
  journal,
  transactions,
  groups,
  delays,
  demotions,
}: About): [SubjectType | undefined, Focus] {
  if (journal) return ['brokers', 'journal'];
  if (transactions) return ['brokers', 'transactions'];
  if (groups) return ['brokers', 'groups'];
  if (demotions) return ['brokers', 'demotions'];
  if (delays) return ['brokers', 'delays'];
  return disks ? ['brokers', 'disks'] : [subjectNamed(subject), 'everything'];
}

function subjectNamed(name: string | undefined): SubjectType | undefined {
  const subject = subjectTypes.find((one) => one === name);
  if (name === undefined || subject !== undefined) return subject;
  throw new Error(
    `--subject is ${name}; it must be one of ${subjectTypes.join(', ')}, product, recovery, leases, sick, healthy`,
  );
}

async function swarm(values: SwarmArguments): Promise<number> {
  const beganMs = performance.now();
  const [subject, focus] = aboutOf(values);
  let toldMs = beganMs;
  let toldFailures = 0;
  const tally = await runSwarm({
    ...rangeOf(values),
    stopAtFirst: values['stop-at-first'],
    kinds: [{ subject, focus }],
    ...(values.plant !== undefined && { planted: values.plant }),
    onRun: ({ runs, failed: failures }) => {
      for (const failed of failures.slice(toldFailures)) console.error(describeFailure(failed));
      toldFailures = failures.length;
      const nowMs = performance.now();
      if (nowMs - toldMs < 10_000) return;
      toldMs = nowMs;
      console.error(`${runs} seeds after ${Math.round((nowMs - beganMs) / 1000)} s, ${failures.length} failed`);
    },
  });
  console.log(describeTally(tally, performance.now() - beganMs));
  return tally.failed.length === 0 ? 0 : 1;
}

function rangeOf(values: SwarmArguments): SeedRange {
  return {
    from: integer('from', values.from),
    seeds: values.seeds === undefined ? Number.MAX_SAFE_INTEGER : integer('seeds', values.seeds),
    maxMs: values.minutes === undefined ? Number.POSITIVE_INFINITY : integer('minutes', values.minutes) * 60_000,
    workers: values.workers === undefined ? availableParallelism() : integer('workers', values.workers),
  };
}

function integer(name: string, text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 0) throw new Error(`--${name} is ${text}; it must be an integer from 0`);
  return value;
}
