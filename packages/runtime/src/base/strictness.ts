import type { WarningCode } from './warnings.ts';

/** The versions that the option `strict` takes, oldest first. */
export const strictVersions = ['0.5'] as const;

/** A release whose doubtful cases `strict` refuses. Later releases refuse the same cases for it. */
export type StrictVersion = (typeof strictVersions)[number];

/** A value of the option `strict`. `true` refuses the cases of 0.4.0, and each version adds to those before it. */
export type Strictness = boolean | StrictVersion;

/**
 * The lowest `strict` that refuses each warning. A released row never changes, and a new row takes the next version.
 * A row such as `SB_UNKNOWN_OPTION read` is for a part of the cases that was refused earlier than the others.
 *
 * A warning belongs here if it reports a mistake of the caller, and whoever means it can say so in another way.
 * One that reports an event or the state of the cluster, or that a correct program cannot avoid, does not.
 */
export const refusedFrom: Readonly<Record<WarningCode, true | StrictVersion>> = {
  SB_ACL_BROAD_REMOVAL: true,
  SB_ACL_FILE_WITHOUT_EFFECT: true,
  SB_ACL_LITERAL_STAR: true,
  SB_AMBIGUOUS_FILTER: '0.5',
  'SB_AMBIGUOUS_FILTER operator': true,
  SB_ARGUMENT_ORDER: true,
  SB_CLIENT_PROPERTY_IGNORED: true,
  SB_CLOSE_REJECTS_HANDLES: '0.5',
  SB_CONSUME_FROM_END: true,
  SB_CSV_NUMERIC_KEY: true,
  SB_CSV_ONE_COLUMN: true,
  SB_CSV_SEPARATOR: true,
  SB_CSV_SHORT_ROW: true,
  SB_CSV_TITLE: true,
  SB_DEAD_LETTER_INCOMPLETE: true,
  SB_DEAD_LETTER_TOPIC_DENIED: true,
  SB_DEAD_LETTER_TOPIC_MISSING: true,
  SB_EMPTY_INPUT: true,
  SB_EMPTY_SETTINGS: true,
  SB_EXPORT_FIELDS_DROPPED: true,
  SB_GROUP_OF_QUEUE: true,
  SB_IDLE_CONTENT_CHECK: true,
  SB_IGNORED_ARGUMENT: true,
  SB_IMPORT_DECODED: true,
  SB_IMPORT_EXPIRED: true,
  SB_IMPORT_JOBS: true,
  SB_IMPORT_PARTITIONS: true,
  SB_IMPORT_SCHEMA_ID: true,
  SB_IMPORT_SCHEMA_UNCHECKED: true,
  SB_IMPORT_UNORDERED: true,
  SB_INPUT_FORMAT: '0.5',
  SB_INPUT_NOT_UTF8: '0.5',
  SB_INVALID_PART_OMITTED: true,
  SB_JOB_FIELD_STORED: '0.5',
  SB_JSON_EMPTIED: '0.5',
  SB_JSON_NULL: true,
  SB_JSON_UNREADABLE: true,
  SB_LAST_SUPER_USER: true,
  SB_LOW_RATE_LIMIT: true,
  SB_MISSPELLED_SETTING: '0.5',
  'SB_MISSPELLED_SETTING spelling': true,
  SB_MIXED_LINE_ENDS: '0.5',
  'SB_MIXED_LINE_ENDS csv': true,
  SB_NEW_BROKER: true,
  SB_NULL_OPTION: true,
  SB_ODD_DATA_DIRECTORY: '0.5',
  SB_OFFSETS_UNCOMMITTED: true,
  SB_OPEN_TRANSACTION: true,
  SB_OPTION_WITHOUT_EFFECT: '0.5',
  SB_PASSWORD_LINES: true,
  SB_RAFT_ENTRIES_SKIPPED: true,
  SB_RAFT_MEMBERSHIP_SKIPPED: true,
  SB_RAFT_RESULT_NOT_BYTES: true,
  SB_RAFT_SMALL_MESSAGES: true,
  SB_RAFT_SNAPSHOT_FAILED: true,
  SB_RAFT_TIMEOUT_IGNORED: '0.5',
  SB_READ_ABORTED: true,
  SB_RECORDS_GONE: true,
  SB_REGISTRY_MISSING: true,
  SB_RESET_INCOMPLETE: true,
  SB_SCHEMA_FILE_SKIPPED: true,
  SB_SCHEMA_LATEST_IS_LIVE: true,
  SB_SCHEMA_TOO_LARGE: true,
  SB_SCHEMA_WITHOUT_KEYWORDS: true,
  SB_SHORTER_RETENTION: '0.5',
  SB_SUBJECT_KEPT: '0.5',
  SB_SUPERSEDED_JOB: true,
  SB_TABLE_ABORTED: true,
  SB_TABLE_NOT_COMPACTED: '0.5',
  SB_TLS_OPTION_IGNORED: true,
  SB_TOPIC_NOT_CONSUMED: '0.5',
  SB_UNCONFIRMED: true,
  SB_UNKNOWN_OPTION: '0.5',
  'SB_UNKNOWN_OPTION admin': true,
  'SB_UNKNOWN_OPTION read': true,
  SB_UNKNOWN_RECORD_FIELD: '0.5',
};

const levels: readonly Strictness[] = [false, true, ...strictVersions];

/**
 * The lowest value of `strict` that turns a warning into an error, or undefined if none does.
 *
 * @param part - the name of a part of the warning's cases, which may have a row of its own
 */
export function lowestRefusal(code: WarningCode, part?: string): true | StrictVersion | undefined {
  return (part === undefined ? undefined : refusedFrom[`${code} ${part}`]) ?? refusedFrom[code];
}

/** Whether this value of `strict` turns a warning into an error. @param part - see {@link lowestRefusal} */
export function isRefused(code: WarningCode, strict: Strictness | undefined, part?: string): boolean {
  if (!strict) return false;
  const lowest = lowestRefusal(code, part);
  return lowest !== undefined && levels.indexOf(strict) >= levels.indexOf(lowest);
}
