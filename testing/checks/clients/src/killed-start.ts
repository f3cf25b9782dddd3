import { setTimeout as sleep } from 'node:timers/promises';
import { spawnBroker } from '@streambus-testing/harness';

/** Starts a broker and kills it (SIGKILL) so many milliseconds later, wherever it has come to. Resolves when it is gone. */
export async function killWhileStarting(
  dataDir: string,
  kafkaPort: number,
  settings: readonly string[],
  afterMs: number,
): Promise<void> {
  const listen = ['--kafka-listen', `127.0.0.1:${kafkaPort}`, '--admin-listen', 'none'];
  const flags = settings.flatMap((setting) => ['--set', setting]);
  const broker = spawnBroker({ args: ['start', '--data-dir', dataDir, ...listen, ...flags] });
  await sleep(afterMs);
  await broker.kill();
}
