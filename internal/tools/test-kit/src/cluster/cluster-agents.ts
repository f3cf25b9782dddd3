import type { TestedBrokers } from '../controls/broker-calls.ts';
import type { BrokerAgent } from '../faults/broker-agent.ts';
import { FaultLedger } from '../faults/fault-ledger.ts';
import { connectProcess, type ProcessChannel } from '../faults/process-calls.ts';

interface Entry {
  readonly agent: RemoteAgent;
  /** Whether it serves requests. */
  isOpen: boolean;
  /** Whether its process is stopped, and does not respond. */
  isPaused: boolean;
  isIsolated: boolean;
}

/** The agents in the processes of a cluster. */
export class ClusterAgents implements TestedBrokers {
  readonly ledger: FaultLedger = new FaultLedger(() => Array.from(this.#entries.values(), forFaults));
  isClosed = false;
  readonly #entries = new Map<number, Entry>();
  #advancedMs = 0;

  get agents(): readonly BrokerAgent[] {
    return [...this.#entries.values()].flatMap((entry) => (isResponsive(entry) ? [entry.agent] : []));
  }

  agentOf(id: number): BrokerAgent | undefined {
    const entry = this.#entries.get(id);
    return entry !== undefined && isResponsive(entry) ? entry.agent : undefined;
  }

  async advanceTime(durationMs: number): Promise<void> {
    this.#advancedMs += durationMs;
    const calls = Array.from(this.#entries.values(), ({ agent, isPaused }) => {
      // The call fails only if the process ends, and its successor starts with the advanced time.
      const call = agent.advanceTime(durationMs).catch(() => {});
      return isPaused ? undefined : call;
    });
    await Promise.all(calls);
  }

  /** Lets the broker of a new process start. */
  connect(id: number, channel: ProcessChannel): void {
    const agent = connectAgent(channel, (fault) => this.ledger.take(fault));
    const entry = { agent, isOpen: false, isPaused: false, isIsolated: false };
    this.#entries.set(id, entry);
    channel.once('disconnect', () => {
      if (this.#entries.get(id) === entry) this.#entries.delete(id);
    });
    // If the process exits at once, the caller that waits for its readiness reports that.
    for (const rule of this.ledger.rules) agent.addFault(rule).catch(() => {});
    agent.advanceTime(this.#advancedMs).catch(() => {});
    agent.begin().catch(() => {});
  }

  /** The broker serves requests from now on. */
  opened(id: number): void {
    this.#set(id, { isOpen: true });
  }

  pause(id: number): void {
    this.#set(id, { isPaused: true });
  }

  resume(id: number): void {
    this.#set(id, { isPaused: false });
  }

  /** The broker responds to no client from now on. */
  async isolate(id: number): Promise<void> {
    const entry = this.#entries.get(id);
    if (entry === undefined) return;
    entry.isIsolated = true;
    if (!entry.isPaused) await entry.agent.pause();
  }

  /** All brokers respond to clients again. */
  heal(): void {
    for (const entry of this.#entries.values()) {
      if (entry.isIsolated) entry.agent.resume().catch(() => {});
      entry.isIsolated = false;
    }
  }

  #set(id: number, change: Partial<Entry>): void {
    const entry = this.#entries.get(id);
    if (entry !== undefined) Object.assign(entry, change);
  }
}

function isResponsive({ isOpen, isPaused, isIsolated }: Entry): boolean {
  return isOpen && !isPaused && !isIsolated;
}

/** A paused process handles messages only after it is resumed, so callers do not wait for its response. */
function forFaults({ agent, isPaused }: Entry): BrokerAgent {
  if (!isPaused) return agent;
  const later = async (result: Promise<void>): Promise<void> => void result.catch(() => {});
  return {
    ...agent,
    addFault: (rule) => later(agent.addFault(rule)),
    endFault: (id) => later(agent.endFault(id)),
    clearFaults: (ids) => later(agent.clearFaults(ids)),
  };
}

/** The agent of a broker in a child process. */
interface RemoteAgent extends BrokerAgent {
  /** Lets the broker start, with the faults that it has been given. */
  begin(): Promise<void>;
}

/** Connects to a process of `tested-broker.ts`. @param take - takes one use of a fault */
function connectAgent(channel: ProcessChannel, take: (id: number) => boolean): RemoteAgent {
  const call = connectProcess(channel, { take });
  const invoke = async (method: string, ...parameters: readonly unknown[]): Promise<void> => {
    await call(method, ...parameters);
  };
  return {
    begin: () => invoke('begin'),
    addFault: (rule) => invoke('addFault', rule),
    endFault: (id) => invoke('endFault', id),
    clearFaults: (ids) => invoke('clearFaults', ids),
    pause: () => invoke('pause'),
    resume: () => invoke('resume'),
    disconnect: () => invoke('disconnect'),
    applyRetention: (afterMs) => invoke('applyRetention', afterMs),
    advanceTime: (durationMs) => invoke('advanceTime', durationMs),
    catchUp: async (timeMs) => (await call('catchUp', timeMs)) === true,
    exchange: async (request) => (await call('exchange', request)) as Uint8Array,
  };
}
