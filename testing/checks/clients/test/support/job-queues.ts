import { type ConnectOptions, connect } from '@streambus/client';
import { startBroker } from 'streambus/testing';
import { onTestFinished, vi } from 'vitest';

export const hourMs = 3_600_000;
export const noJobs = { waiting: 0, active: 0, delayed: 0, failed: 0 };
export const quiet = { onError() {} };

/** A broker in this process and a client of it, for one test. */
export async function startJobBroker(options: ConnectOptions = {}) {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const open = (own: ConnectOptions = {}) => {
    const cluster = connect(broker.bootstrap, own);
    // What a test leaves unfinished on purpose is not its subject here.
    onTestFinished(() => cluster.close({ timeoutMs: 500 }).catch(() => {}));
    return cluster;
  };
  return { broker, cluster: open(options), connect: open };
}

/** The default timeout of `drain` is too short for a busy machine. */
export function drain(
  broker: Awaited<ReturnType<typeof startBroker>>,
  queue: { readonly name: string },
): Promise<void> {
  return broker.drain(queue, { timeoutMs: 60_000 });
}

/** Collects the messages of process warnings during a test. */
export function collectWarnings(): string[] {
  const messages: string[] = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((warning) => void messages.push(String(warning)));
  onTestFinished(() => spy.mockRestore());
  return messages;
}

/** A handler whose jobs stay active until the test finishes them. */
export function createHeldHandler() {
  const started: string[] = [];
  const running = new Map<string, () => void>();
  return {
    started,
    handler({ id }: { readonly id: string }): Promise<void> {
      started.push(id);
      return new Promise((resolve) => running.set(id, resolve));
    },
    finish: (id: string): void => running.get(id)?.(),
  };
}
