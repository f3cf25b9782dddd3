import { type Clock, type Deferred, InvariantError, type Timer } from '@streambus/runtime';
import { SchemaError } from '@streambus/schemas';
import { RegistryError, refuse } from '../base/registry-error.ts';
import { countCharacters } from './count-characters.ts';
import { type ProcessLimits, processLimitsOf } from './process-limits.ts';
import type { SchemaWork } from './schema-work.ts';
import { type ProcessEnd, type SchemaProcess, startSchemaProcess } from './start-schema-process.ts';
import type { WorkReply, WorkRequest } from './work-messages.ts';

const maxWaitingPerOwner = 10_000;
const startTimeoutMs = 60_000;
/** Replaces a process that neither finishes its task nor uses up its CPU time, such as a stopped one. */
const stalledAfterMs = 300_000;
/** A process takes about 70 MB. */
const endAfterIdleMs = 60_000;
/** The event loop copies the strings of a task, and a short list of references can name gigabytes of them. */
const maxCharactersPerTask = 16_777_216;

/** The CPU time of a task, for each kind of work. It ends what the step limits of the algorithms have not ended. */
const cpuMsOfKinds = { checkBatch: 10_000, decodeBatch: 10_000, registry: 20_000 } as const;

type Kind = keyof typeof cpuMsOfKinds;

export interface SchemaPoolOptions {
  /** The resident memory of all processes together. Default: no limit. */
  readonly budgetBytes?: number;
  /** The CPU time of a task. Default: 10 seconds for a batch, and 20 for schemas. */
  readonly maxCpuMs?: number;
}

/** A task has exceeded its CPU time or memory. That says nothing about the schema's validity. */
export class WorkLimitError extends SchemaError {
  static override readonly classId: string = '@streambus/registry/WorkLimitError';

  constructor(limit: string) {
    super('SCHEMA_TOO_COMPLEX', `the work on the schema takes more than ${limit}`);
  }
}

interface Task {
  readonly kind: Kind;
  readonly owner: string;
  readonly request: WorkRequest;
  readonly done: Deferred<unknown>;
}

interface Child {
  readonly process: SchemaProcess;
  task: Task | undefined;
  /** The kind of its latest task, whose schemas it has cached. */
  kind: Kind | undefined;
  /** Whether it has loaded its code. */
  isReady: boolean;
  /** Whether it has finished a task, and may have cached schemas. */
  isUsed: boolean;
  /** Kills the process when it has been starting, idle or busy for too long. */
  timer: Timer | undefined;
}

/**
 * Child processes with limits of CPU time and memory, for all work of a broker on untrusted schemas and records. They
 * start when needed. An owner uses one process at a time, and no kind of work takes all of them.
 *
 * Threads would not do: one allocation far beyond the heap limit of a thread aborts its whole process.
 */
export class SchemaPool {
  readonly #clock: Clock;
  readonly #maxCpuMs: number | undefined;
  readonly #limits: ProcessLimits;
  readonly #children = new Set<Child>();
  /** The ends of all processes that still exist, including killed ones. */
  readonly #ends = new Set<Promise<ProcessEnd>>();
  /** By owner. The owner that has waited longest comes first. */
  readonly #waiting = new Map<string, Task[]>();
  #isStopped = false;

  constructor(clock: Clock, { budgetBytes = Number.POSITIVE_INFINITY, maxCpuMs }: SchemaPoolOptions = {}) {
    this.#clock = clock;
    this.#maxCpuMs = maxCpuMs;
    this.#limits = processLimitsOf(budgetBytes);
  }

  /**
   * @param client - whom the work is for. Clients take turns.
   * @param parameters - bytes must stay unchanged until the work has ended
   * @throws SchemaError, with SCHEMA_TOO_COMPLEX at a limit; RegistryError, if a retry may succeed
   */
  async run<Name extends keyof SchemaWork>(
    client: string,
    name: Name,
    ...parameters: Parameters<SchemaWork[Name]>
  ): Promise<Awaited<ReturnType<SchemaWork[Name]>>> {
    if (this.#isStopped) throw new Error('the registry was stopped');
    const characters = countCharacters(parameters);
    if (characters > maxCharactersPerTask)
      throw new SchemaError(
        'SCHEMA_TOO_COMPLEX',
        `the schemas and their references have ${characters} characters together; the maximum is ${maxCharactersPerTask}`,
      );
    const kind = (name in cpuMsOfKinds ? name : 'registry') as Kind;
    const owner = `${kind} ${client}`;
    const waiting = this.#waiting.get(owner) ?? [];
    if (waiting.length >= maxWaitingPerOwner)
      refuse('TOO_MANY_REQUESTS', `${maxWaitingPerOwner} tasks of this client are waiting; try again later`);
    const maxCpuMs = this.#maxCpuMs ?? cpuMsOfKinds[kind];
    const task: Task = { kind, owner, request: { name, parameters, maxCpuMs }, done: Promise.withResolvers() };
    waiting.push(task);
    this.#waiting.set(owner, waiting);
    this.#dispatch();
    return (await task.done.promise) as Awaited<ReturnType<SchemaWork[Name]>>;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    const reason = new Error('the registry was stopped');
    for (const { done } of [...this.#waiting.values()].flat()) done.reject(reason);
    this.#waiting.clear();
    for (const child of this.#children) this.#end(child, reason);
    await Promise.all(this.#ends);
  }

  #dispatch(): void {
    const { count, countPerKind } = this.#limits;
    for (const [owner, tasks] of this.#waiting) {
      const { kind } = tasks[0] as Task;
      const children = [...this.#children];
      const idle = children.filter(({ task }) => task === undefined);
      const mayStart = children.length < count;
      if (idle.length === 0 && !mayStart) return;
      const busy = children.filter(({ task }) => task?.kind === kind);
      if (busy.length >= countPerKind || busy.some(({ task }) => task?.owner === owner)) continue;
      const child = idle.find((one) => one.kind === kind) ?? (mayStart ? undefined : idle[0]);
      this.#assign(child ?? this.#start(), tasks.shift() as Task);
      if (tasks.length === 0) this.#waiting.delete(owner);
    }
  }

  #start(): Child {
    const process = startSchemaProcess(this.#limits, (reply) => {
      if (!this.#children.has(child)) return;
      if (child.isReady) return this.#finish(child, reply);
      child.isReady = true;
      this.#limitTime(child);
    });
    const child: Child = { process, task: undefined, kind: undefined, isReady: false, isUsed: false, timer: undefined };
    this.#children.add(child);
    this.#setTimer(child, startTimeoutMs, () => {
      const cause = `it is not ready after ${startTimeoutMs / 1000} seconds`;
      this.#end(child, this.#errorOf(child, { cause, errorOutput: '' }));
    });
    this.#ends.add(process.ended);
    void process.ended.then((end) => {
      this.#ends.delete(process.ended);
      if (this.#children.has(child)) this.#handleEnd(child, end);
    });
    return child;
  }

  #assign(child: Child, task: Task): void {
    child.task = task;
    child.kind = task.kind;
    child.process.setReferenced(true);
    if (child.isReady) this.#limitTime(child);
    child.process.send(task.request);
  }

  #limitTime(child: Child): void {
    this.#setTimer(child, stalledAfterMs, () =>
      this.#end(child, interrupted(`has not finished within ${stalledAfterMs / 1000} seconds`)),
    );
  }

  #finish(child: Child, { result, error, failure }: WorkReply): void {
    if (failure !== undefined) {
      const Class = failure.name === 'InvariantError' ? InvariantError : Error;
      // After an unexpected error, its caches cannot be trusted.
      this.#end(child, Object.assign(new Class(failure.message), failure));
      return;
    }
    const task = this.#release(child);
    child.isUsed = true;
    child.process.setReferenced(false);
    this.#setTimer(child, endAfterIdleMs, () => this.#end(child));
    if (error === undefined) task?.done.resolve(result);
    else task?.done.reject(new SchemaError(error.code, error.message));
    this.#dispatch();
  }

  /** Takes the task from a process, and puts its owner behind all others. */
  #release(child: Child): Task | undefined {
    const { task } = child;
    child.task = undefined;
    const waiting = task && this.#waiting.get(task.owner);
    if (task !== undefined && waiting !== undefined) {
      this.#waiting.delete(task.owner);
      this.#waiting.set(task.owner, waiting);
    }
    return task;
  }

  /** Handles the end of a process that the pool has not killed. */
  #handleEnd(child: Child, end: ProcessEnd): void {
    // The cached schemas of other clients may have filled the memory, and a process ignores the signals for its group
    // only once it has started. In both cases the task gets a new process: among used ones, which other clients keep
    // supplying, a task that needs too much memory would end one after the other.
    const isRetried = child.isUsed ? !isOutOfTime(end) : !child.isReady && /^SIG(INT|TERM|HUP)$/.test(end.cause);
    const task = isRetried ? this.#release(child) : undefined;
    if (task !== undefined) this.#assign(this.#start(), task);
    this.#end(child, this.#errorOf(child, end));
  }

  #errorOf({ isReady, task }: Child, end: ProcessEnd): Error {
    const { cause, errorOutput } = end;
    if (!isReady) return new Error(`cannot start a process for schemas: ${cause} ${errorOutput}`.trim());
    if (isOutOfTime(end)) return new WorkLimitError(`${(task?.request.maxCpuMs ?? 0) / 1000} seconds of CPU time`);
    if (/out of memory|invalid size error/i.test(errorOutput))
      return new WorkLimitError(
        `${this.#limits.heapMb} MB of memory; the limit grows with memory.max.bytes, up to 512 MB`,
      );
    if (errorOutput.includes('uncaught ')) return new Error(`a process for schemas has failed: ${errorOutput}`);
    // The kernel's OOM killer gives no reason.
    return interrupted(`ended with ${cause}, probably because the machine lacks memory`);
  }

  /** @param reason - the error for the client that waits for the process */
  #end(child: Child, reason?: Error): void {
    if (!this.#children.delete(child)) return;
    child.timer?.cancel();
    if (reason !== undefined) this.#release(child)?.done.reject(reason);
    child.process.kill();
    this.#dispatch();
  }

  #setTimer(child: Child, delayMs: number, callback: () => void): void {
    child.timer?.cancel();
    child.timer = this.#clock.setTimer(delayMs, callback);
  }
}

function isOutOfTime({ errorOutput }: ProcessEnd): boolean {
  return errorOutput.includes('out of CPU time');
}

/** The machine is the cause, and not the task. */
function interrupted(what: string): RegistryError {
  return new RegistryError('TIMED_OUT', `the work on the schema ${what}; try again`);
}
