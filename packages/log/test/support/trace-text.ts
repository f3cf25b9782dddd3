import { LogError } from '@streambus/log';
import { DiskError } from '@streambus/runtime';
import { journalGroupsIn } from '../../src/journal/journal-format.ts';
import type { Checkpoint, ClosingMark } from '../../src/recovery/checkpoint.ts';
import type { DiskCall } from './stepped-disk.ts';

/** Shortens paths: `a/3.log` is a segment, and `journal/id.0` a file of the journal. */
export function shortened(text: string): string {
  return text
    .replace(/\/0{9,19}(?=\d)/g, '/')
    .replace(/ \/(logs\/)?(?=\w)/g, ' ')
    .replace(/\b[0-9a-f]{16}\b/g, 'id');
}

export function describeCall({ label, written }: DiskCall): string {
  if (written === undefined) return label;
  const [, path = ''] = label.split(' ');
  const lastLine = (): string => Buffer.from(written).toString().trimEnd().split('\n').at(-1) ?? '';
  if (path.endsWith('log-checkpoint.tmp')) return `write ${path}: ${describeCheckpoint(JSON.parse(lastLine()))}`;
  if (path.endsWith('missing.json.tmp')) return `write ${path}: ${lastLine()}`;
  if (path.endsWith('log-closed')) {
    const { checkpoint, note, unsynced }: ClosingMark = JSON.parse(lastLine());
    return `write ${path}: ${describeCheckpoint(checkpoint)}${note ? `, note ${note}` : ''}${unsynced ? ', unsynced' : ''}`;
  }
  const [group] = path.startsWith('/journal/') ? journalGroupsIn(written) : [];
  if (group === undefined) return label;
  const entries = group.entries.map(
    ({ name, baseOffset, position, sizeBytes, obsoleteUpTo }) =>
      `; ${Buffer.from(name)}/${baseOffset}.log ${position}-${position + sizeBytes}, obsolete ${obsoleteUpTo}`,
  );
  return `${label}: group ${group.sequence}, released ${group.releasedUpTo}${entries.join('')}`;
}

function describeCheckpoint({ startOffset, segments, syncedInOrder, resetting, offsets, journal }: Checkpoint): string {
  const ranges = segments.map((one) => `${one.baseOffset}-${one.endOffset}${one.revision ? `r${one.revision}` : ''}`);
  const flags = [
    !syncedInOrder && 'unordered',
    resetting && 'resetting',
    offsets,
    journal && `obsolete ${journal.upTo}`,
  ];
  return [`start ${startOffset}`, `segments ${ranges.join(' ') || 'none'}`, ...flags.filter(Boolean)].join(', ');
}

/** @returns undefined if no caller should get this error */
export function describeError(error: unknown): string | undefined {
  if (error instanceof DiskError) return error.code;
  if (!(error instanceof LogError)) return undefined;
  const { code, outcome, retriable, cause, file, position } = error;
  const details = [outcome, retriable && 'retriable', describeError(cause), file && `at ${file}:${position}`];
  return `${code} (${details.filter(Boolean).join(', ')})`;
}

/** Joins the lines of a trace, with one line for each common sequence. */
export function traceText(lines: readonly string[]): string {
  return shortened(lines.map((line) => (/^[<>!-]/.test(line) ? `${line}\n` : `    ${line}\n`)).join(''))
    .replace(
      /create ((\S+\/)\S+)\.tmp\n +write \1\.tmp(.*)\n +sync \1\.tmp\n +rename \1\.tmp to \1\n +sync \2$/gm,
      'replace $1$3',
    )
    .replace(/create (\S+)\n +write \1(?=[ :])/g, 'create and write $1')
    .replace(/ {4}([a-z ]+ \S+)\.index.*\n +\1\.timeindex.*/g, '    $1.{index,timeindex}')
    .replace(/^> (.*)\n< \1:/gm, '> $1:');
}
