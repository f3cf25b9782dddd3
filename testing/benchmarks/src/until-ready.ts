import { setTimeout as sleep } from 'node:timers/promises';

const readyTimeoutMs = 180_000;
const retryDelayMs = 200;

/** Calls fail until the servers listen, have found each other and have elected a leader. */
export async function untilReady<Result>(call: () => Promise<Result>): Promise<Result> {
  const deadline = performance.now() + readyTimeoutMs;
  for (;;) {
    try {
      return await call();
    } catch (thrown) {
      if (thrown instanceof TypeError || performance.now() > deadline) throw thrown;
      await sleep(retryDelayMs);
    }
  }
}
