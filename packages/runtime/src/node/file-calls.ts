import { checkArgument } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';
import { toError } from '../base/errors.ts';
import { reportIfProgrammingError } from '../base/programming-errors.ts';
import { DiskError } from '../ports/disk.ts';
import type { CallTracker } from '../ports/disk-calls.ts';
import { FileThreads } from './file-threads.ts';
import { diskErrorCode, diskReasonOf } from './node-errors.ts';

const fileThreads = new FileThreads(process.env['UV_THREADPOOL_SIZE']);

export type Done<T> = (error: Error | null, value?: T) => void;

/** Like {@link call}, and listed in the disk's activity until it completes. */
export function tracked<T = void>(
  calls: CallTracker,
  operation: string,
  path: string,
  run: (done: Done<T>) => void,
): Promise<T> {
  const end = calls.begin(operation, path);
  const result = call<T>(operation, path, run);
  result.then(end, end);
  return result;
}

export function call<T = void>(operation: string, path: string, run: (done: Done<T>) => void): Promise<T> {
  return new Promise((resolve, reject) => {
    checkArgument('path', path, is.string);
    const fail = (thrown: unknown): void => reject(toDiskError(operation, path, toError(thrown)));
    fileThreads.begin(() => {
      try {
        run((error, value) => {
          fileThreads.end();
          if (error) fail(error);
          else resolve(value as T);
        });
      } catch (thrown) {
        fileThreads.end();
        if (reportIfProgrammingError(thrown)) reject(thrown);
        else fail(thrown);
      }
    });
  });
}

export function toDiskError(operation: string, path: string, cause: Error): DiskError {
  const code = diskErrorCode(cause);
  const retriable = code === 'DISK_FULL' || code === 'DISK_TOO_MANY_FILES';
  return new DiskError(code, `${operation} ${path}: ${diskReasonOf(cause)}`, { cause, retriable, outcome: 'unknown' });
}
