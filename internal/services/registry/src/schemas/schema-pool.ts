import { type Clock, type Deferred, defer, InvariantError, type Timer } from '@streambus/runtime';
import { SchemaError } from '@streambus/schemas';
import { refuse } from '../base/registry-error.ts';
import { countCharacters } from './count-characters.ts';
import type { SchemaWork } from './schema-work.ts';
import { defaultHeapMb, type ProcessEnd, type SchemaProcess, startSchemaProcess } from './start-schema-process.ts';
import type { WorkReply, WorkRequest } from './work-messages.ts';

/** An owner uses one process at a time, so two slow owners leave a process for all others. */
const processCount = 3;
const maxWaitingPerOwner = 10_000;
const startTimeoutMs = 60_000;
/** A process takes about 70 MB. */
const endAfterIdleMs = 60_000;
/** The event loop copies the strings of a task, and a short list of references can name gigabytes of them. */
const maxCharactersPerTask = 16_777_216;

export interface SchemaPoolOptions {
  /** Ends a task that the step limits of the algorithms have not ended. */
  readonly timeoutMs: number;
  /** The heap limit of each process. Default: that of `defaultHeapMb`. */
  readonly memoryMb?: number;
}

/** Unlike other schema errors, this one depends on the load of the machine and may not occur again. */
export class WorkInterruptedError extends SchemaError {
  static override readonly classId: string = '@streambus/registry/WorkInterruptedError';

  constructor(message: string) {
    super('SCHEMA_TOO_COMPLEX', message);
  }
}

interface Task {
  readonly owner: string;
  readonly request: WorkRequest;
  readonly done: Deferred<unknown>;
}

interface Child {
  readonly process: SchemaProcess;
  task: Task | undefined;
  /** Whether it has loaded its code, which does not count for the timeout. */
  isReady: boolean;
  /** Whether it has finished a task, and may have cached schemas. */
  isUsed: boolean;
  /** Kills the process when it has been starting, idle or busy for too long. */
  timer: Timer | undefined;
}

/**
 * Child processes with limits of time and memory, for work on untrusted schemas and records. They start when needed.
 * Threads would not do: one allocation far beyond the heap limit of a thread aborts its whole process.
 */
export class SchemaPool {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #memoryMb: number;
  readonly #children = new Set<Child>();
  /** The ends of all processes that still exist, including killed ones. */
  readonly #ends = new Set<Promise<ProcessEnd>>();
  /** By owner. The owner that has waited longest comes first. */
  readonly #waiting = new Map<string, Task[]>();
  #isStopped = false;

  constructor(clock: Clock, { timeoutMs, memoryMb = defaultHeapMb() }: SchemaPoolOptions) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
    this.#memoryMb = memoryMb;
  }

  /**
   * @param owner - whom the work is for. Owners take turns.
   * @param parameters - bytes must stay unchanged until the work has ended
   * @throws SchemaError, with SCHEMA_TOO_COMPLEX at a limit; RegistryError TOO_MANY_REQUESTS
   */
  async run<Name extends keyof SchemaWork>(
    owner: string,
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
    const waiting = this.#waiting.get(owner) ?? [];
    if (waiting.length >= maxWaitingPerOwner)
      refuse('TOO_MANY_REQUESTS', `${maxWaitingPerOwner} tasks of this client are waiting; try again later`);
    const task: Task = { owner, request: { name, parameters }, done: defer() };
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
    for (const [owner, tasks] of this.#waiting) {
      const children = [...this.#children];
      if (children.some(({ task }) => task?.owner === owner)) continue;
      const idle = children.find(({ task }) => task === undefined);
      if (idle === undefined && children.length >= processCount) return;
      this.#assign(idle ?? this.#start(), tasks.shift() as Task);
      if (tasks.length === 0) this.#waiting.delete(owner);
    }
  }

  #start(): Child {
    const process = startSchemaProcess(this.#memoryMb, (reply) => {
      if (!this.#children.has(child)) return;
      if (child.isReady) return this.#finish(child, reply);
      child.isReady = true;
      this.#limitTime(child);
    });
    const child: Child = { process, task: undefined, isReady: false, isUsed: false, timer: undefined };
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
    child.process.setReferenced(true);
    if (child.isReady) this.#limitTime(child);
    child.process.send(task.request);
  }

  #limitTime(child: Child): void {
    this.#setTimer(child, this.#timeoutMs, () => {
      const message = `the work on the schema takes more than ${this.#timeoutMs / 1000} seconds`;
      this.#end(child, new WorkInterruptedError(message));
    });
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
    const isRetried = child.isUsed || (!child.isReady && /^SIG(INT|TERM|HUP)$/.test(end.cause));
    const task = isRetried ? this.#release(child) : undefined;
    if (task !== undefined) this.#assign(this.#start(), task);
    this.#end(child, this.#errorOf(child, end));
  }

  #errorOf({ isReady }: Child, { cause, errorOutput }: ProcessEnd): Error {
    if (!isReady) return new Error(`cannot start a process for schemas: ${cause} ${errorOutput}`.trim());
    if (/out of memory|invalid size error/i.test(errorOutput))
      return new SchemaError(
        'SCHEMA_TOO_COMPLEX',
        `the work on the schema takes more than ${this.#memoryMb} MB of memory`,
      );
    if (errorOutput.includes('uncaught ')) return new Error(`a process for schemas has failed: ${errorOutput}`);
    // The kernel's OOM killer gives no reason.
    return new WorkInterruptedError(`the work on the schema ended with ${cause}, probably for lack of memory`);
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
