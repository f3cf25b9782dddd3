import { CliError } from '../base/errors.ts';
import type { ConnectionOptions } from '../client/connection.ts';
import type { EndPosition, StartPosition } from '../client/start-position.ts';
import type { StrictOption } from '../options/strict.ts';
import { type TextOptions, toNotation } from '../options/text-options.ts';
import type { TopicOption } from '../options/topic-argument.ts';
import { formatJsonLine, formatParsedLine } from '../records/json-notation.ts';
import type { ConsumedRecord } from '../records/record.ts';
import type { RecordFilter } from '../records/record-filter.ts';
import { createTextWriter } from '../records/text-notation.ts';

export interface ConsumeOptions extends TextOptions, TopicOption, ConnectionOptions, StrictOption {
  readonly fromBeginning?: true;
  readonly offset?: StartPosition;
  readonly since?: StartPosition;
  readonly last?: number;
  readonly until?: EndPosition;
  readonly untilOffset?: EndPosition;
  readonly group?: string;
  readonly partition?: number;
  readonly maxMessages?: number;
  readonly timeoutMs?: number;
  readonly exitOnEnd?: true;
  readonly isolationLevel: keyof typeof isolationLevels;
  readonly checkCrcs: boolean;
  readonly json?: true;
  readonly jsonValues?: true;
  readonly filter?: RecordFilter;
  readonly format?: (record: ConsumedRecord) => Buffer;
  readonly decode?: true;
  readonly schemaDigests?: true;
  readonly registry?: string;
}

/** The protocol's numbers. */
export const isolationLevels = { read_uncommitted: 0, read_committed: 1 } as const;

/** Puts either end into `until`, and adds what it implies. @throws CliError for options that contradict each other */
export function withEnd(options: ConsumeOptions): ConsumeOptions {
  const { untilOffset, until = untilOffset, group, offset, since, last } = options;
  if (until === undefined) return options;
  if (untilOffset !== undefined && until !== untilOffset)
    throw new CliError('CLI_USAGE', '--until and --until-offset cannot be combined; allowed: one of them');
  const flag = until.kind === 'time' ? '--until' : '--until-offset';
  if (group !== undefined)
    throw new CliError('CLI_USAGE', `--group and ${flag} cannot be combined; allowed with a group: --max-messages`);
  const start = offset ?? since;
  const placeOf = (position: EndPosition): bigint => (position.kind === 'time' ? position.timestamp : position.offset);
  if (start?.kind === until.kind && placeOf(start) > placeOf(until))
    throw new CliError('CLI_USAGE', `${flag} is before the start; allowed: a later position`);
  return { ...options, until, exitOnEnd: true, ...((start ?? last) === undefined && { fromBeginning: true }) };
}

export function hasEnd({ exitOnEnd, maxMessages, timeoutMs }: ConsumeOptions): boolean {
  return [exitOnEnd, maxMessages, timeoutMs].some((end) => end !== undefined);
}

/** Reads the start position. @throws CliError for options that contradict each other */
export function readStart({ fromBeginning, offset, since, last, group, partition }: ConsumeOptions): StartPosition {
  if (group !== undefined && partition !== undefined) {
    throw new CliError('CLI_USAGE', '--group and --partition cannot be combined: the group assigns partitions');
  }
  const given = [offset && '--offset', since && '--since', last !== undefined && '--last'].filter(Boolean);
  if (group !== undefined && given.length > 0) {
    throw new CliError(
      'CLI_USAGE',
      `--group and ${given[0]} cannot be combined: a group continues at its committed offsets`,
    );
  }
  const all = [fromBeginning && '--from-beginning', ...given].filter(Boolean);
  if (all.length > 1) throw new CliError('CLI_USAGE', `${all.join(' and ')} cannot be combined; allowed: one of them`);
  if (last !== undefined) return { kind: 'last', records: BigInt(last) };
  return offset ?? since ?? { kind: fromBeginning === true ? 'beginning' : 'end' };
}

export function createWriter(options: ConsumeOptions): (record: ConsumedRecord) => Buffer {
  const { format, json, jsonValues } = options;
  if (options.schemaDigests && !json && !jsonValues) throw new CliError('CLI_USAGE', '--schema-digests needs --json');
  const [whole, other] = [
    format !== undefined && '--format',
    json === true && '--json',
    jsonValues === true && '--json-values',
  ].filter((flag) => flag !== false);
  if (whole === undefined) {
    const notation = toNotation(options);
    return createTextWriter(notation, notation.lineEnd);
  }
  if (format !== undefined && other !== undefined) {
    throw new CliError('CLI_USAGE', `${whole} and ${other} cannot be combined; allowed: one of them`);
  }
  if ([options.keySeparator, options.null, options.property].some((each) => each !== undefined)) {
    throw new CliError('CLI_USAGE', `${whole} cannot be combined with --key-separator, --null or --property`);
  }
  return format ?? (jsonValues === true ? formatParsedLine : formatJsonLine);
}
