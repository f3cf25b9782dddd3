/** The parts in the order in which they run. One that exceeds its time limit is stopped, and counts as failed. */
export const parts = {
  disk: { limitMinutes: 1, load: () => import('../parts/disk.ts') },
  'cloud-records': { limitMinutes: 25, load: () => import('../../cloud-disk/records.ts') },
  'cloud-jobs': { limitMinutes: 20, load: () => import('../../cloud-disk/jobs.ts') },
  idle: { limitMinutes: 4, load: () => import('../../idle/measure.ts') },
  requests: { limitMinutes: 4, load: () => import('../parts/requests.ts') },
  callers: { limitMinutes: 8, load: () => import('../parts/callers.ts') },
  jobs: { limitMinutes: 6, load: () => import('../parts/jobs.ts') },
  batches: { limitMinutes: 8, load: () => import('../../batches/measure.ts') },
  'key-rate': { limitMinutes: 8, load: () => import('../parts/key-rate.ts') },
  sustained: { limitMinutes: 25, load: () => import('../parts/sustained.ts') },
  kafka: { limitMinutes: 10, load: () => import('../parts/kafka.ts') },
  client: { limitMinutes: 7, load: () => import('../parts/client.ts') },
  store: { limitMinutes: 5, load: () => import('../parts/store.ts') },
  transport: { limitMinutes: 4, load: () => import('../parts/transport.ts') },
  start: { limitMinutes: 4, load: () => import('../parts/start.ts') },
  'sick-broker': { limitMinutes: 40, load: () => import('../parts/sick-broker.ts') },
  'several-faults': { limitMinutes: 15, load: () => import('../parts/several-faults.ts') },
} as const;

export type PartName = keyof typeof parts;

/** These are compared with bounds instead of other figures, and their tables name their own machine. */
export const standaloneParts: ReadonlySet<string> = new Set<PartName>(['several-faults']);

export const partNames = Object.keys(parts) as readonly PartName[];
