import type { CommandEntry } from '@streambus/cli';
import { createLocalCommands } from '@streambus/local-commands';
import { commandScript, deployDirectory } from '../loading/package-paths.ts';

/** The commands that run a broker or use its files. Broker code is loaded only when one of them runs. */
export const brokerCommands: readonly CommandEntry[] = createLocalCommands({
  script: commandScript,
  deployDirectory,
  runBroker: async (config, options) => (await import('../broker/start.ts')).runBroker(config, options),
});
