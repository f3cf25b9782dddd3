import type { ResponseOf } from '@streambus/kafka';

const disks = {
  type: 'array',
  versions: '0+',
  items: {
    brokerId: { type: 'int32', versions: '0+' },
    /** The data directory. */
    path: { type: 'string', versions: '0+' },
    totalBytes: { type: 'int64', versions: '0+' },
    freeBytes: { type: 'int64', versions: '0+' },
    /** The free space below which records are refused; 0 if they never are. */
    floorBytes: { type: 'int64', versions: '0+' },
    /** Both 0 if the file system does not limit the number of files. */
    totalInodes: { type: 'int64', versions: '0+' },
    freeInodes: { type: 'int64', versions: '0+' },
    /** Whether the broker refuses records because the free space is below the floor. */
    isFull: { type: 'boolean', versions: '0+' },
    /** Whether writes fail above the floor: no inode is free, or the disk has just refused one, as under a quota. */
    isRejecting: { type: 'boolean', versions: '0+' },
    /** Whether the free space is near the floor, or it or the free inodes are below `disk.free.warning.percent`. */
    isLow: { type: 'boolean', versions: '0+' },
    /** Whether the free space is far enough above the floor to take over from a full disk. */
    hasAmpleSpace: { type: 'boolean', versions: '0+' },
    /** Time until the floor is reached at the recent rate; -1 if the free space does not shrink, or it is too early to say. */
    fullInMs: { type: 'int64', versions: '0+' },
    /** Size of `orphans/`. Up to 0.3.0, it is 0 unless the disk needs attention. */
    orphanBytes: { type: 'int64', versions: '0+' },
    /** Size of the `.lost` and `.damaged` directories and the journal's `.kept` files; 0 unless the disk needs attention. */
    damagedBytes: { type: 'int64', versions: '0+' },
    /** The largest topics on the disk, the largest first. */
    topics: {
      type: 'array',
      versions: '0+',
      items: {
        name: { type: 'string', versions: '0+' },
        sizeBytes: { type: 'int64', versions: '0+' },
      },
    },
  },
} as const;

type Disks = typeof disks;

/**
 * Describes the disks of all brokers that the receiving one can reach, also fenced ones. It needs no controller. Topics
 * that the client may not describe are left out.
 */
export const describeDisks = {
  key: 1045,
  name: 'DescribeDisks',
  versions: '0',
  flexible: 'none',
  request: {},
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    /** False if the receiving broker has no disk to measure, as with storage in memory. */
    isMeasured: { type: 'boolean', versions: '0+' },
    disks: disks as Disks,
  },
} as const;

/** A broker that does not support this metadata level logs a warning for each ExchangeDisks and DescribeProgress. */
export const diskRequestsFromLevel = 16;

/** Two brokers tell each other about their own disk; none if its space is unknown. Only brokers send this request. */
export const exchangeDisks = {
  key: 1046,
  name: 'ExchangeDisks',
  versions: '0',
  flexible: 'none',
  request: { disks: disks as Disks },
  response: { disks: disks as Disks },
} as const;

/** The disk of one broker's data directory. */
export type DiskReport = ResponseOf<typeof describeDisks>['disks'][number];
