import { deadlineMs, within } from './deadline.ts';
import { type Api, type Remote, type RemoteOptions, startRemote } from './remote-process.ts';

/** An event with its time on the clock of {@link machineMs}. */
export type Timed<Event> = Event & { readonly atMs: number };

type OfType<Event, Type> = Timed<Extract<Event, { readonly type: Type }>>;

/** The machine's monotonic clock, which is the same in all processes. */
export function machineNs(): number {
  return Number(process.hrtime.bigint());
}

export function machineMs(): number {
  return machineNs() / 1e6;
}

/** Sends an event to the {@link ObservedProcess} of the parent process. */
export function sendEvent<Event extends { readonly type: string }>(event: Event): void {
  // Sending fails only if the parent is gone, and then this process exits.
  process.send?.({ event: { ...event, atMs: machineMs() } }, () => {});
}

/** A remote process whose events are recorded. Every wait has a deadline, and its error lists the last events. */
export class ObservedProcess<Functions extends Api<Functions>, Event extends { readonly type: string }> {
  readonly events: Timed<Event>[] = [];
  readonly pid: number;
  readonly ended: Remote<Functions>['ended'];
  readonly #name: string;
  readonly #remote: Remote<Functions>;
  #nextEvent = Promise.withResolvers<void>();

  constructor(script: URL, name: string, options: RemoteOptions = {}) {
    this.#name = name;
    this.#remote = startRemote(script, name, { ...options, onEvent: (event) => this.record(event as Timed<Event>) });
    this.pid = this.#remote.pid;
    this.ended = this.#remote.ended.finally(() => this.#nextEvent.resolve());
  }

  get isRunning(): boolean {
    return this.#remote.isRunning;
  }

  /** The position of the next event. */
  get mark(): number {
    return this.events.length;
  }

  readonly call: Remote<Functions>['call'] = (name, ...parameters) =>
    within(deadlineMs, () => this.#describe(`has not responded to '${name}'`), this.#remote.call(name, ...parameters));

  /** The events of a type so far, from `mark` on. */
  eventsOf<Type extends Event['type']>(type: Type, mark = 0): readonly OfType<Event, Type>[] {
    return this.events.slice(mark).filter((event) => event.type === type) as OfType<Event, Type>[];
  }

  /** Waits for the first matching event from `mark` on. */
  async event<Type extends Event['type']>(
    type: Type,
    matches: (event: OfType<Event, Type>) => boolean = () => true,
    mark = 0,
  ): Promise<OfType<Event, Type>> {
    const search = async (): Promise<OfType<Event, Type>> => {
      for (;;) {
        const found = this.eventsOf(type, mark).find(matches);
        if (found !== undefined) return found;
        if (!this.isRunning) throw new Error(this.#describe(`has exited before the event '${type}'`));
        await this.#nextEvent.promise;
      }
    };
    return within(deadlineMs, () => this.#describe(`has not sent the event '${type}' with ${matches}`), search());
  }

  signal(signal: NodeJS.Signals): void {
    this.#remote.signal(signal);
  }

  /** Sends SIGKILL, and waits for the exit. */
  kill(): Promise<void> {
    return this.#remote.kill();
  }

  protected record(event: Timed<Event>): void {
    this.events.push(event);
    this.#nextEvent.resolve();
    this.#nextEvent = Promise.withResolvers();
  }

  #describe(problem: string): string {
    const last = this.events.slice(-12).map((event) => JSON.stringify(event));
    return `${this.#name} ${problem}; its last events:\n${last.join('\n')}`;
  }
}
