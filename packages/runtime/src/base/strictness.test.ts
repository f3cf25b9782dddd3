import { expect, it } from 'vitest';
import { isRefused, refusedFrom, strictVersions } from './strictness.ts';

const rowsOf = (level: unknown): string[] =>
  Object.entries(refusedFrom).flatMap(([row, lowest]) => (lowest === level ? row : []));

// A program that sets a version must keep working. Never edit these lists: a new row takes the next version.
const released = {
  true: `
    SB_ACL_BROAD_REMOVAL, SB_ACL_FILE_WITHOUT_EFFECT, SB_ACL_LITERAL_STAR, SB_AMBIGUOUS_FILTER operator,
    SB_ARGUMENT_ORDER, SB_CLIENT_PROPERTY_IGNORED, SB_CONSUME_FROM_END, SB_CSV_NUMERIC_KEY, SB_CSV_ONE_COLUMN,
    SB_CSV_SEPARATOR, SB_CSV_SHORT_ROW, SB_CSV_TITLE, SB_DEAD_LETTER_INCOMPLETE, SB_DEAD_LETTER_TOPIC_DENIED,
    SB_DEAD_LETTER_TOPIC_MISSING, SB_EMPTY_INPUT, SB_EMPTY_SETTINGS, SB_EXPORT_FIELDS_DROPPED, SB_GROUP_OF_QUEUE,
    SB_IDLE_CONTENT_CHECK, SB_IGNORED_ARGUMENT, SB_IMPORT_DECODED, SB_IMPORT_EXPIRED, SB_IMPORT_JOBS,
    SB_IMPORT_PARTITIONS, SB_IMPORT_SCHEMA_ID, SB_IMPORT_SCHEMA_UNCHECKED, SB_IMPORT_UNORDERED,
    SB_INVALID_PART_OMITTED, SB_JSON_NULL, SB_JSON_UNREADABLE, SB_LAST_SUPER_USER, SB_LOW_RATE_LIMIT,
    SB_MISSPELLED_SETTING spelling, SB_MIXED_LINE_ENDS csv, SB_NEW_BROKER, SB_NULL_OPTION, SB_OFFSETS_UNCOMMITTED,
    SB_OPEN_TRANSACTION, SB_PASSWORD_LINES, SB_RAFT_ENTRIES_SKIPPED, SB_RAFT_MEMBERSHIP_SKIPPED,
    SB_RAFT_RESULT_NOT_BYTES, SB_RAFT_SMALL_MESSAGES, SB_RAFT_SNAPSHOT_FAILED, SB_READ_ABORTED, SB_RECORDS_GONE,
    SB_REGISTRY_MISSING, SB_RESET_INCOMPLETE, SB_SCHEMA_FILE_SKIPPED, SB_SCHEMA_LATEST_IS_LIVE,
    SB_SCHEMA_TOO_LARGE, SB_SCHEMA_WITHOUT_KEYWORDS, SB_SUPERSEDED_JOB, SB_TABLE_ABORTED, SB_TLS_OPTION_IGNORED,
    SB_UNCONFIRMED, SB_UNKNOWN_OPTION admin, SB_UNKNOWN_OPTION read`,
  '0.5': `
    SB_AMBIGUOUS_FILTER, SB_CLOSE_REJECTS_HANDLES, SB_INPUT_FORMAT, SB_INPUT_NOT_UTF8, SB_JOB_FIELD_STORED,
    SB_JSON_EMPTIED, SB_MISSPELLED_SETTING, SB_MIXED_LINE_ENDS, SB_ODD_DATA_DIRECTORY, SB_OPTION_WITHOUT_EFFECT,
    SB_RAFT_TIMEOUT_IGNORED, SB_SHORTER_RETENTION, SB_SUBJECT_KEPT, SB_TABLE_NOT_COMPACTED, SB_TOPIC_NOT_CONSUMED,
    SB_UNKNOWN_OPTION, SB_UNKNOWN_RECORD_FIELD`,
};

it.each([true, ...strictVersions] as const)('the rows of strict: %j are frozen', (level) => {
  expect(rowsOf(level).toSorted()).toEqual(released[`${level}`].trim().split(/,\s+/).toSorted());
});

it('a version refuses the rows of those before it, and a part can be refused earlier than its code', () => {
  const refusing = (code: `SB_${string}`, part?: string) =>
    ([undefined, false, true, '0.5'] as const).filter((level) => isRefused(code, level, part));
  expect(refusing('SB_JSON_NULL')).toEqual([true, '0.5']);
  expect(refusing('SB_UNKNOWN_OPTION')).toEqual(['0.5']);
  expect(refusing('SB_UNKNOWN_OPTION', 'read')).toEqual([true, '0.5']);
  expect(refusing('SB_CLUSTER_UNAVAILABLE')).toEqual([]);
});
