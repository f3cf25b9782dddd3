import { measureLimitedKeys, measureLimitedMemory } from '../../queues/key-rate.ts';
import { limitedKeySizes } from '../../queues/key-rate-sizes.ts';
import type { PartContext } from '../part.ts';

const alone = [{ name: 'streambus' }];

/** The cost of keys that are at their rate limit, and the latency of other keys beside them. */
export async function measure({ recorder }: PartContext): Promise<void> {
  for (const { keys, backlog } of limitedKeySizes()) {
    const size = recorder.size({ keys, backlog, samples: 500 }, { keys: 1, backlog: 1, samples: 10 });
    const plan = { ...size, concurrency: 100 };
    await recorder.compare(`key-rate-${keys}-${backlog}`, 3, alone, async () => {
      const { cpuSeconds, otherKeys } = await measureLimitedKeys(plan);
      return { cpuSeconds, p50Ms: otherKeys.p50Ms, p99Ms: otherKeys.p99Ms };
    });
    // Live memory varies by only a few MiB.
    await recorder.compare(`key-memory-${keys}-${backlog}`, 1, alone, async () => {
      const [liveMiB] = await measureLimitedMemory(plan);
      return { liveMiB };
    });
  }
}
