import { processDirectory } from '@streambus/broker-api';
import { CliError } from '@streambus/cli';
import { type Disk, fallbackTo } from '@streambus/runtime';
import type { BrokerConfig } from '@streambus/settings';
import { isSupervised, type LocalContext } from '../base/context.ts';
import type { DevMessages } from './dev-messages.ts';
import { serve } from './serve.ts';
import { readIdentity } from './stored-data.ts';

/** Runs the broker processes that the configuration asks for, until the stop signal. @throws CliError */
export async function serveConfigured(
  config: BrokerConfig,
  context: LocalContext,
  messages?: DevMessages,
): Promise<void> {
  const { processes, dataDir, storage } = config;
  // This is one of several processes, and its supervisor has already made the checks.
  if (isSupervised(context)) return serve(config, context, messages);
  const stored = storage === 'memory' ? new Set<number>() : await readStoredProcesses(context.disk, dataDir);
  requireAllProcesses(stored, processes, dataDir);
  if (processes === 1) return serve(config, context, messages);
  const { serveMachine } = await import('./serve-machine.ts');
  await serveMachine(config, stored, context, messages);
}

/**
 * Returns the numbers of the broker processes that have data in a directory and belong to a cluster. The first one uses
 * the directory itself.
 */
async function readStoredProcesses(disk: Disk, dataDir: string): Promise<ReadonlySet<number>> {
  const found = new Set<number>();
  if ((await readIdentity(disk, dataDir))?.formed === true) found.add(1);
  const entries = await disk.list(dataDir).catch(fallbackTo([]));
  for (const { name } of entries) {
    const number = Number(processDirectory.exec(name)?.[1]);
    if (number > 1 && (await readIdentity(disk, `${dataDir}/${name}`))?.formed === true) found.add(number);
  }
  return found;
}

/** Refuses to start fewer processes than have data: their replicas would be missing. @throws CliError */
function requireAllProcesses(stored: ReadonlySet<number>, processes: number, dataDir: string): void {
  const most = Math.max(0, ...stored);
  if (most <= processes) return;
  throw new CliError(
    'CLI_FAILED',
    `${dataDir} has the data of ${most} broker processes, and processes is ${processes}; start with --processes ${most}. ` +
      `To have fewer, remove brokers from the cluster while they run: "streambus cluster status" shows their ids, "streambus cluster remove ID --move" moves their replicas first`,
  );
}
