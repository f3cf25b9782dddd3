import { adviseOnFilter, compileFilter, type Filterable, FilterError } from '@streambus/filter';
import { InvalidArgumentError } from 'commander';
import { CliError } from '../base/errors.ts';
import { bytesOf, type ConsumedRecord } from './record.ts';

/** Decides whether a record is printed. */
export interface RecordFilter {
  (record: ConsumedRecord): boolean;
  /** Why it may match more than its author expects. */
  readonly advice?: string | undefined;
  readonly expression?: string;
}

/** Reads `--filter`: an expression of the console. Times without a zone are local, as those of `--since` are. */
export function filterOption(expression: string): RecordFilter {
  try {
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
    const filter = compileFilter(expression, { timeZone });
    if (filter === undefined) return () => true;
    const matches = (record: ConsumedRecord): boolean => filter(toFilterable(record));
    return Object.assign(matches, { expression, advice: adviseOnFilter(expression) });
  } catch (thrown) {
    if (thrown instanceof FilterError) throw new InvalidArgumentError(`${thrown.message}.`);
    throw thrown;
  }
}

/** `--strict` may follow `--filter`, so it is applied after all options are read. @throws CliError CLI_USAGE */
export function checkStrictFilter(filter: RecordFilter | undefined, { strict }: { readonly strict?: true }): void {
  try {
    if (strict) compileFilter(filter?.expression ?? '', { strict });
  } catch (thrown) {
    throw thrown instanceof FilterError ? new CliError('CLI_USAGE', thrown.message) : thrown;
  }
}

function toFilterable(record: ConsumedRecord): Filterable {
  const { partition, offset, timestamp, key, value, headers } = record;
  return {
    partition,
    offset: Number(offset),
    timeMs: Number(timestamp),
    key,
    value,
    get size() {
      return bytesOf(record);
    },
    headers: (name) => headers.filter(([found]) => found.toString() === name).map(([, of]) => of),
    *texts() {
      if (key !== null) yield key;
      if (value !== null) yield value;
      for (const [name, of] of headers) {
        yield name;
        if (of !== null) yield of;
      }
    },
  };
}
