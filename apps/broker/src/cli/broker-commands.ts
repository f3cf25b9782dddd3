import type { CommandEntry } from '@streambus/cli';

/** The commands that run a broker or read its configuration. Each is imported when it is asked for. */
export const brokerCommands: readonly CommandEntry[] = [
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
    name: 'certs',
    summary: 'create and renew the TLS certificates of a cluster',
    load: () => import('./commands/certs.ts'),
  },
];
