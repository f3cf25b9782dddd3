/** Actions of {@link copyDelays}, by their number. Those from `write` to `skip` are sent between brokers. */
export const copyDelaysActions = [
  'schedules',
  'records',
  'read',
  'write',
  'release',
  'skip',
  'mark',
  'changes',
] as const;

const items = {
  type: 'array',
  versions: '0+',
  items: {
    topicId: { type: 'uuid', versions: '0+' },
    id: { type: 'string', versions: '0+' },
    timeMs: { type: 'int64', versions: '0+' },
    offset: { type: 'int64', versions: '0+' },
    checksum: { type: 'int32', versions: '0+' },
    value: { type: 'bytes', versions: '0+', nullable: '0+' },
  },
} as const;

const topicIds = { type: 'array', versions: '0+', items: 'uuid' } as const;

/**
 * Lets a mirror list and copy the schedules, delayed records and deduplication ids in one partition of the internal
 * topic. docs/internals/formats/delays.md describes the items.
 */
export const copyDelays = {
  key: 1029,
  name: 'CopyDelays',
  versions: '0',
  flexible: 'none',
  request: {
    /** The index in {@link copyDelaysActions}. */
    action: { type: 'int8', versions: '0+' },
    queue: { type: 'int32', versions: '0+' },
    topicIds: topicIds as typeof topicIds,
    /** Where a listing of records continues. */
    fromOffset: { type: 'int64', versions: '0+' },
    /** Between brokers: only the pass that has listed a topic last may write to it. */
    pass: { type: 'string', versions: '0+' },
    items: items as typeof items,
  },
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    errorMessage: { type: 'string', versions: '0+', nullable: '0+' },
    queueCount: { type: 'int32', versions: '0+' },
    /** The requested topics that exist, and that the client may read. Nothing is known about the others. */
    topicIds: topicIds as typeof topicIds,
    /** -1 if a listing is complete. */
    nextOffset: { type: 'int64', versions: '0+' },
    items: items as typeof items,
  },
} as const;

/** Returns the SCRAM credentials of users to a mirror, in the order of their names. */
export const exportUsers = {
  key: 1030,
  name: 'ExportUsers',
  versions: '0',
  flexible: 'none',
  request: {
    /** The last user of the previous response; empty at first. A response without credentials is the last one. */
    after: { type: 'string', versions: '0+' },
  },
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    credentials: {
      type: 'array',
      versions: '0+',
      items: {
        user: { type: 'string', versions: '0+' },
        mechanism: { type: 'string', versions: '0+' },
        iterations: { type: 'int32', versions: '0+' },
        salt: { type: 'bytes', versions: '0+' },
        storedKey: { type: 'bytes', versions: '0+' },
        serverKey: { type: 'bytes', versions: '0+' },
        isOutdated: { type: 'boolean', versions: '0+' },
      },
    },
  },
} as const;
