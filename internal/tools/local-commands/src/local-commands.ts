import type { CommandEntry } from '@streambus/cli';
import type { Command } from 'commander';
import type { BrokerLauncher, LocalContext } from './base/context.ts';

interface LocalCommand extends Omit<CommandEntry, 'load'> {
  load(): Promise<{ define(command: Command, context: LocalContext): void }>;
}

const loadSetup = () => import('./commands/cluster-setup.ts');

const commands: readonly LocalCommand[] = [
  {
    name: 'dev',
    summary: 'run a broker for development, with topics created on first use',
    load: () => import('./commands/dev.ts'),
  },
  { name: 'start', summary: 'run a broker', load: () => import('./commands/start.ts') },
  {
    name: 'config',
    summary: 'print the settings in effect, and where they come from',
    load: () => import('./commands/config.ts'),
  },
  {
    name: 'doctor',
    summary: 'check disk, limits, clock, names, certificates and ports',
    load: () => import('./commands/doctor.ts'),
  },
  {
    name: 'backup',
    summary: 'inspect, verify and move a backup',
    load: () => import('./commands/backup.ts'),
  },
  {
    name: 'restore',
    summary: 'create a cluster from a backup',
    load: () => import('./commands/restore.ts'),
  },
  {
    name: 'init',
    parent: 'cluster',
    summary: 'write the files of a new, secured cluster',
    load: async () => ({ define: (await loadSetup()).defineInit }),
  },
  {
    name: 'grow',
    parent: 'cluster',
    summary: 'write the files that turn one machine into three',
    load: async () => ({ define: (await loadSetup()).defineGrow }),
  },
  {
    name: 'install',
    parent: 'cluster',
    summary: "install a broker's directory as a service",
    load: async () => ({ define: (await loadSetup()).defineInstall }),
  },
  {
    name: 'wait',
    parent: 'cluster',
    summary: 'wait until the cluster is ready',
    load: async () => ({ define: (await loadSetup()).defineWait }),
  },
  {
    name: 'recover',
    parent: 'cluster',
    summary: 'make one stopped broker a cluster again, after a majority is lost',
    load: () => import('./commands/cluster-recover.ts'),
  },
  {
    name: 'certs',
    summary: 'create and renew the TLS certificates of a cluster',
    load: () => import('./commands/certs.ts'),
  },
];

/** Returns the entries for `runProgram`. Each command is imported when it is used. */
export function createLocalCommands(launcher: BrokerLauncher): readonly CommandEntry[] {
  return commands.map((entry) => ({
    ...entry,
    async load() {
      const { define } = await entry.load();
      return { define: (command, context) => define(command, { ...context, ...launcher }) };
    },
  }));
}
