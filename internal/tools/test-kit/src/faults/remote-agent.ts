import type { BrokerAgent } from './broker-agent.ts';
import { connectProcess, type ProcessChannel } from './process-calls.ts';

/** The agent of a broker in a child process. */
export interface RemoteAgent extends BrokerAgent {
  /** Lets the broker start, with the faults that it has been given. */
  begin(): Promise<void>;
}

/** Connects to a process of `tested-broker.ts`. @param take - takes one use of a fault */
export function connectAgent(channel: ProcessChannel, take: (id: number) => boolean): RemoteAgent {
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
