import { timeZone } from '../../parts/time.tsx';
import { linkTo } from '../../shell/router.ts';

/** The toolbar's selection of records. It is kept in the URL, so that it can be shared. */
export interface RecordQuery {
  readonly topic: string;
  readonly start: 'newest' | 'oldest' | 'offset' | 'time';
  /** The offset, or the local time as `2026-12-20T19:15`. */
  readonly at: string;
  /** Undefined: all. */
  readonly partition: number | undefined;
  readonly filter: string;
}

const starts = ['newest', 'oldest', 'offset', 'time'] as const;

export function queryOf(topic: string, parameters: URLSearchParams): RecordQuery {
  const partition = Number.parseInt(parameters.get('partition') ?? '', 10);
  return {
    topic,
    start: starts.find((start) => start === parameters.get('from')) ?? 'newest',
    at: parameters.get('at') ?? '',
    partition: Number.isNaN(partition) ? undefined : partition,
    filter: parameters.get('filter') ?? '',
  };
}

/** Shows other records. The address changes, and the `back` button leaves the topic. */
export function showRecords({ topic, start, at, partition, filter }: RecordQuery): void {
  const parameters = {
    ...(start !== 'newest' && { from: start }),
    ...(at !== '' && { at }),
    ...(partition !== undefined && { partition: String(partition) }),
    ...(filter !== '' && { filter }),
  };
  window.location.replace(linkTo(['topics', topic], parameters));
}

/** Returns the address of a file with all records that match. */
export function fileOf(query: RecordQuery, format: 'csv' | 'json'): string {
  const { topic, partition, filter } = query;
  const from = startOf(query) ?? 'newest';
  // JSON is imported again, so it is complete and in the order of the log, whatever the list shows first.
  const isForImport = format === 'json';
  const start = typeof from === 'string' ? { from: isForImport ? 'oldest' : from } : from;
  const parameters = Object.entries({
    ...start,
    ...(isForImport && { limit: Number.MAX_SAFE_INTEGER }),
    format,
    filter,
    timeZone,
    ...(partition !== undefined && { partition }),
  });
  const text = new URLSearchParams(parameters.map(([name, value]) => [name, `${value}`]));
  return `api/v1/topics/${encodeURIComponent(topic)}/records?${text}`;
}

/** Returns where the search begins; undefined while the offset or time is missing. */
export function startOf({
  start,
  at,
}: RecordQuery): 'newest' | 'oldest' | { offset: number } | { timeMs: number } | undefined {
  if (start === 'newest' || start === 'oldest') return start;
  const value = start === 'offset' ? Number(at) : new Date(at).getTime();
  if (at === '' || Number.isNaN(value)) return undefined;
  return start === 'offset' ? { offset: value } : { timeMs: value };
}
