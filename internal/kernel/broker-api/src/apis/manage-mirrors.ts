/**
 * Actions of {@link manageMirrors}, by their number. The actions from `report` to `return`, and from `follow` on, are
 * sent between brokers.
 */
export const mirrorActions = [
  'list',
  'create',
  'pause',
  'resume',
  'stop',
  'report',
  'finish',
  'commit',
  'drain',
  'return',
  'alter',
  'follow',
  'refresh',
  'advance',
  'locked',
  'copyState',
] as const;

/** One of {@link mirrorActions}. */
export type MirrorAction = (typeof mirrorActions)[number];

/**
 * Manages mirrors, which copy topics from another cluster. Any broker handles the request, and asks the others for
 * their partitions.
 */
export const manageMirrors = {
  key: 1027,
  name: 'ManageMirrors',
  versions: '0-3',
  peerLevels: [0, 14, 15, 15],
  flexible: 'none',
  request: {
    /** The index in {@link mirrorActions}. */
    action: { type: 'int8', versions: '0+' },
    /** Empty to list all. */
    name: { type: 'string', versions: '0+' },
    /** The settings of a new or changed mirror; see {@link writeMirrorSettings}. */
    settings: {
      type: 'array',
      versions: '0+',
      items: { key: { type: 'string', versions: '0+' }, value: { type: 'string', versions: '0+' } },
    },
    /** The topics to stop; none for the whole mirror. */
    topics: { type: 'array', versions: '0+', items: 'string' },
    /** Stops although something is missing, or the source cluster cannot be reached. */
    acceptLoss: { type: 'boolean', versions: '1+', default: false },
  },
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    errorMessage: { type: 'string', versions: '0+', nullable: '0+', default: null },
    mirrors: {
      type: 'array',
      versions: '0+',
      items: {
        name: { type: 'string', versions: '0+' },
        from: { type: 'string', versions: '0+' },
        topics: { type: 'string', versions: '0+' },
        groups: { type: 'string', versions: '0+' },
        /** `active`, `paused` or `stopping`. */
        state: { type: 'string', versions: '0+' },
        /** The reason why the mirror does not work; empty if it works. */
        problem: { type: 'string', versions: '0+' },
        partitions: {
          type: 'array',
          versions: '0+',
          items: {
            topic: { type: 'string', versions: '0+' },
            partition: { type: 'int32', versions: '0+' },
            /** `copying`, `complete`, `failed`, `paused`, `stopped` or `unknown`. */
            state: { type: 'string', versions: '0+' },
            /** The end of the copy; -1 if unknown, like the fields below. */
            endOffset: { type: 'int64', versions: '0+' },
            /** The high watermark in the source cluster. */
            sourceEndOffset: { type: 'int64', versions: '0+' },
            /** The time since the copy was complete, in milliseconds. */
            lagMs: { type: 'int64', versions: '0+' },
            problem: { type: 'string', versions: '0+' },
            /** The copy has all records that the source had at this Unix time, in milliseconds. */
            completeUntilMs: { type: 'int64', versions: '3+', default: -1 },
          },
        },
        /** The earliest such time of all partitions; -1 if it is unknown, or older records are missing. */
        completeUntilMs: { type: 'int64', versions: '3+', default: -1 },
        /**
         * Data of the source cluster that is, or may be, missing here. Null unless the action compares them: `list` and
         * `stop` do, and `create` lists what the mirror will not copy.
         */
        missing: {
          type: 'array',
          versions: '1+',
          nullable: '1+',
          default: null,
          items: {
            /** `source`, `paused`, `topic`, `settings`, `partition`, `records`, `groups`, `delayed`, `schedule` or `acls`. */
            kind: { type: 'string', versions: '1+' },
            /** Empty if it concerns no single topic. */
            topic: { type: 'string', versions: '1+' },
            /** -1 if it concerns no single partition. */
            partition: { type: 'int32', versions: '1+' },
            /** The number of offsets, for the kind `records`; otherwise 0. */
            offsets: { type: 'int64', versions: '1+' },
            message: { type: 'string', versions: '1+' },
            /** The name of what is missing, such as a user; may be empty, like the remedy. */
            item: { type: 'string', versions: '3+', default: '' },
            remedy: { type: 'string', versions: '3+', default: '' },
          },
        },
        /** Whether a `stop` has made all its topics writable. */
        isStopped: { type: 'boolean', versions: '1+', default: false },
        /** Whether a `stop` has returned while the backlog was shrinking, and should be repeated. */
        isCatchingUp: { type: 'boolean', versions: '1+', default: false },
      },
    },
    /** Describes the records that a `create` with the setting `truncate` removes; empty if there are none. */
    truncated: { type: 'string', versions: '2+', default: '' },
    /** What the operator has to do or check, also after a refusal. Earlier versions have it in a message. */
    advice: { type: 'array', versions: '3+', items: 'string' },
    /** The records of existing topics that the source cluster lacks, for a `create`, also a refused one. */
    uncopied: {
      type: 'array',
      versions: '3+',
      items: {
        topic: { type: 'string', versions: '3+' },
        partition: { type: 'int32', versions: '3+' },
        fromOffset: { type: 'int64', versions: '3+' },
        /** The offset after the last one; -1 if the leader does not respond. */
        toOffset: { type: 'int64', versions: '3+' },
      },
    },
  },
} as const;

/** The setting of a `list` request that says how long it may wait for a copy that is behind. Default 0. */
export const catchUpOption = 'catch.up.ms';

/**
 * The setting of a request that says whether leaders list their remote storage, which object stores bill. The default
 * is `true` for `list`, and `false` between brokers.
 */
export const checkRemoteOption = 'check.remote';

interface SentSetting {
  readonly key: string;
  readonly value: string;
}

/**
 * Protocol strings have at most 32,767 bytes, so a longer value, such as a bundle of CA certificates, is sent in parts
 * with the same key.
 */
export function writeMirrorSettings(settings: Iterable<readonly [string, string]>): SentSetting[] {
  return Array.from(settings, ([key, value]) => {
    const parts = value === '' ? [''] : (value.match(/.{1,8000}/gsu) ?? []);
    return parts.map((part) => ({ key, value: part }));
  }).flat();
}

/** Reads what {@link writeMirrorSettings} has written. */
export function readMirrorSettings(sent: Iterable<SentSetting>): ReadonlyMap<string, string> {
  const settings = new Map<string, string>();
  for (const { key, value } of sent) settings.set(key, (settings.get(key) ?? '') + value);
  return settings;
}
