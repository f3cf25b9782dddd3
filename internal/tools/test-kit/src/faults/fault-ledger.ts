import type { BrokerAgent } from './broker-agent.ts';
import type { FaultRule } from './fault-rule.ts';

/** A fault that a test has asked for. */
export interface Fault {
  /** The number of requests that it has affected. */
  readonly count: number;
  /** Resolves when it has affected all its requests, or is cleared. */
  readonly done: Promise<void>;
  /** Removes the fault, and sends the responses that it is delaying. */
  clear(): Promise<void>;
}

interface Entry {
  readonly rule: FaultRule;
  readonly times: number;
  readonly onDone: () => void;
  count: number;
}

/** Counts the faults of a test over all of its brokers. */
export class FaultLedger {
  readonly #agents: () => readonly BrokerAgent[];
  readonly #entries = new Map<number, Entry>();
  #lastId = 0;

  /** @param agents - returns the agents of the running brokers */
  constructor(agents: () => readonly BrokerAgent[]) {
    this.#agents = agents;
  }

  /** The faults that a broker needs to know when it starts. */
  get rules(): readonly FaultRule[] {
    return Array.from(this.#entries.values(), ({ rule }) => rule);
  }

  /** Starts a fault; resolves when all brokers have it. */
  async add(wanted: Omit<FaultRule, 'id'>, times: number): Promise<Fault> {
    const rule = { ...wanted, id: ++this.#lastId };
    const done = Promise.withResolvers<void>();
    const entry: Entry = { rule, times, onDone: done.resolve, count: 0 };
    this.#entries.set(rule.id, entry);
    await this.#broadcast((agent) => agent.addFault(rule));
    return {
      get count() {
        return entry.count;
      },
      done: done.promise,
      clear: () => this.#clear([rule.id]),
    };
  }

  /** Consumes one use of a fault. @returns false if no use is left */
  take(id: number): boolean {
    const entry = this.#entries.get(id);
    if (entry === undefined) return false;
    entry.count++;
    if (entry.count >= entry.times) {
      this.#entries.delete(id);
      void this.#broadcast((agent) => agent.endFault(id));
      entry.onDone();
    }
    return true;
  }

  /** Ends all faults. */
  async clear(): Promise<void> {
    await this.#clear([...this.#entries.keys()]);
    await this.#broadcast((agent) => agent.clearFaults());
  }

  async #clear(ids: readonly number[]): Promise<void> {
    for (const id of ids) {
      this.#entries.get(id)?.onDone();
      this.#entries.delete(id);
    }
    await this.#broadcast((agent) => agent.clearFaults(ids));
  }

  async #broadcast(call: (agent: BrokerAgent) => Promise<void>): Promise<void> {
    // A broker that exits meanwhile loses its faults anyway.
    await Promise.allSettled(this.#agents().map(call));
  }
}
