import { type JobPlan, queueOptions } from '../../src/job-plan.ts';

const maxCrashes = 3;

/** What a test has done with a job. */
export interface SentJob {
  readonly plan: JobPlan;
  readonly dueMs: number;
  readonly isKept?: boolean;
  /** The jobs of one sequence have one key and priority and no delay, so they must run in the order of their `add`. */
  readonly sequence?: string | undefined;
  /** What the queue shows of the completed job in the end. */
  completion?: { readonly result: unknown; readonly atMs: number };
  /** When `add` resolved. */
  addedMs?: number;
  /** `unknown` stands for an error with that outcome: the job may be cancelled. */
  cancel?: { readonly result: string; readonly sentMs: number; readonly returnedMs: number };
}

interface HandlerEvent {
  readonly kind: string;
  readonly attempt: number;
  readonly atMs: number;
  readonly pid: number;
  readonly progress: number;
}

/** Collects the lines of `job-worker.ts` by job. */
export function eventsByJob(lines: Iterable<string>): ReadonlyMap<string, readonly HandlerEvent[]> {
  const events = new Map<string, HandlerEvent[]>();
  for (const line of lines) {
    const [kind = '', id, attempt, atMs, pid, progress = 0] = line.split(' ');
    const event = { kind, attempt: Number(attempt), atMs: Number(atMs), pid: Number(pid), progress: Number(progress) };
    if (id !== undefined) events.set(id, [...(events.get(id) ?? []), event]);
  }
  return events;
}

/** Describes each violation of the guarantees for one job, after its queue has become empty. */
export function violationsOf(job: SentJob, events: readonly HandlerEvent[], isListedAsFailed: boolean): string[] {
  const ofKind = (wanted: string): HandlerEvent[] => events.filter(({ kind }) => kind === wanted);
  const [began, threw, succeeded] = [ofKind('began'), ofKind('threw'), ofKind('succeeded')];
  const died = began.length - threw.length - succeeded.length - ofKind('held').length;
  const { completion } = job;
  const lacksProgress = ({ atMs, progress }: HandlerEvent): boolean =>
    ofKind('saved').some((saved) => saved.atMs < atMs && saved.progress > progress);
  const cancelledMs = job.cancel?.result === 'cancelled' ? job.cancel.returnedMs : Number.POSITIVE_INFINITY;
  const isCancelled = Number.isFinite(cancelledMs);
  const mayBeCancelled = job.cancel?.result === 'unknown';
  // An attempt that died has no backoff.
  const skipsBackoff = ({ attempt, atMs }: HandlerEvent): boolean =>
    attempt > 1 &&
    died === 0 &&
    !threw.some((one) => one.attempt === attempt - 1 && one.atMs + queueOptions.backoff.initialMs <= atMs);
  const checks: readonly (readonly [isViolated: boolean, what: string])[] = [
    [
      succeeded.length === 0 && !isListedAsFailed && !isCancelled && !mayBeCancelled,
      'has neither succeeded nor is it listed as failed',
    ],
    [isListedAsFailed && threw.length < queueOptions.attempts && died < maxCrashes, 'has failed with attempts left'],
    [began.some(({ attempt }) => attempt > threw.length + 1), 'has used an attempt that did not fail'],
    [began.some((event) => event.atMs < job.dueMs || skipsBackoff(event)), 'ran early'],
    [isCancelled && (isListedAsFailed || began.some(({ atMs }) => atMs > cancelledMs)), 'ran after it was cancelled'],
    [began.some(lacksProgress), 'began without its saved progress'],
    [
      job.isKept === true && completion === undefined && !isListedAsFailed && !isCancelled && !mayBeCancelled,
      'was not kept',
    ],
    [
      completion !== undefined && !succeeded.some(({ atMs, pid }) => completion.result === `${atMs} ${pid}`),
      'has a result that no handler returned',
    ],
    [completion !== undefined && began.some(({ atMs }) => atMs > completion.atMs), 'ran after it had completed'],
  ];
  return checks.filter(([isViolated]) => isViolated).map(([, what]) => what);
}

/** Describes each job that began before an earlier job of its sequence had ended. @param jobs - in the order of their `add` */
export function violationsOfOrder(
  jobs: ReadonlyMap<string, SentJob>,
  events: ReadonlyMap<string, readonly HandlerEvent[]>,
): string[] {
  const last = new Map<string, { readonly id: string; readonly atMs: number }>();
  const violations: string[] = [];
  for (const [id, { sequence, completion }] of jobs) {
    const startsMs = (events.get(id) ?? []).filter(({ kind }) => kind === 'began').map(({ atMs }) => atMs);
    if (sequence === undefined || startsMs.length === 0) continue;
    const earlier = last.get(sequence);
    if (earlier !== undefined && Math.min(...startsMs) < earlier.atMs) violations.push(`${id} overtook ${earlier.id}`);
    last.set(sequence, { id, atMs: Math.max(...startsMs, completion?.atMs ?? 0) });
  }
  return violations;
}
