import { type JobPriority, jobHeaders, jobPriorities, type RecordHeader } from '@streambus/kafka';
import { type JobFailure, textOf } from './jobs.ts';

/** The options of a job as JSON shows them: with their defaults, and null for none. */
export interface ShownJobOptions {
  readonly key: string | null;
  readonly keyConcurrency: number | null;
  readonly priority: JobPriority;
  readonly keepMs: number;
}

/** Reads the options in the headers of a job or a schedule. Of a repeated header, the broker uses the last. */
export function jobOptionsIn(headers: readonly RecordHeader[]): ShownJobOptions {
  const text = (name: string): string | undefined => {
    const value = headers.findLast(({ key }) => key === name)?.value;
    return value ? textOf(value) : undefined;
  };
  const key = text(jobHeaders.key) ?? null;
  return {
    key,
    keyConcurrency: key === null ? null : Number(text(jobHeaders.keyConcurrency)) || 1,
    priority: jobPriorities.find((each) => each === text(jobHeaders.priority)) ?? 'normal',
    keepMs: Number(text(jobHeaders.keepMs)) || 0,
  };
}

/** Whether a job was added with `keepId`. */
export function keepsId(headers: readonly RecordHeader[]): boolean {
  const value = headers.findLast(({ key }) => key === jobHeaders.keepId)?.value;
  return value ? textOf(value) === 'true' : false;
}

/** The innermost cause of an error, which a worker appends to the stack. Null if it adds nothing to the message. */
export function causeOf({ message, stack }: JobFailure): string | null {
  const cause = stack.split('\nCaused by: ').slice(1).at(-1);
  return cause === undefined || message.includes(cause) ? null : cause;
}
