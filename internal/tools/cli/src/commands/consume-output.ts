import type { Writable } from 'node:stream';
import { onAbort, toError } from '@streambus/runtime';
import { CliError } from '../base/errors.ts';
import { toTerminalBytes } from '../output/terminal-text.ts';
import type { ConsumedRecord } from '../records/record.ts';

/** Writes records and resolves with their size in bytes; undefined if the reader has closed the pipe. */
export type RecordOutput = (records: readonly ConsumedRecord[]) => Promise<number | undefined>;

/** Files and pipes receive every byte; for a terminal, control characters are escaped. */
export function createRecordOutput(
  stdout: Writable & { readonly isTTY?: boolean },
  format: (record: ConsumedRecord) => Buffer,
  stop: AbortSignal,
): RecordOutput {
  const isTerminal = stdout.isTTY === true;
  return async (records) => {
    const lines = records.map(format);
    const bytes = Buffer.concat(isTerminal ? lines.map(toTerminalBytes) : lines);
    const error = await written(stdout, bytes, stop);
    if (!error) return bytes.length;
    if ('code' in error && error.code === 'EPIPE') return undefined;
    throw new CliError('CLI_FAILED', `cannot write to stdout: ${toError(error).message}`, { cause: error });
  };
}

/** Resolves with the error of a write, if there is one. Rejects on a signal, because the reader may not read. */
function written(stdout: Writable, bytes: Buffer, stop: AbortSignal): Promise<Error | null | undefined> {
  return new Promise((resolve, reject) => {
    stop.throwIfAborted();
    const stopListening = onAbort(stop, () => reject(toError(stop.reason)));
    stdout.write(bytes, (error) => {
      stopListening();
      resolve(error);
    });
  });
}
