import { LogError } from '@streambus/log';
import { DiskError, reportIfProgrammingError } from '@streambus/runtime';
import { RaftNodeError, type RaftNodeErrorCode } from '../errors/errors.ts';

/**
 * Converts an error of the disk or the log to a {@link RaftNodeError}.
 *
 * @param what - the failed operation, for the message
 * @throws any other error, unchanged
 */
export function toStorageError(thrown: unknown, what: string): RaftNodeError {
  reportIfProgrammingError(thrown);
  if (thrown instanceof RaftNodeError) return thrown;
  if (!(thrown instanceof LogError || thrown instanceof DiskError)) throw thrown;
  const cause = thrown;
  const code = codeOf(cause);
  const at = cause instanceof LogError ? { file: cause.file, position: cause.position } : {};
  return new RaftNodeError(code, `${what}: ${cause.message}`, {
    cause,
    outcome: code === 'RAFT_NODE_STORAGE_FAILED' ? 'unknown' : 'rejected',
    retriable: code === 'RAFT_NODE_STORAGE_FULL',
    ...(at.file === undefined ? {} : { file: at.file }),
    ...(at.position === undefined ? {} : { position: at.position }),
  });
}

function codeOf(cause: LogError | DiskError): RaftNodeErrorCode {
  switch (cause.code) {
    case 'LOG_DAMAGED':
      return 'RAFT_NODE_STORAGE_DAMAGED';
    case 'DISK_LOCKED':
      return 'RAFT_NODE_STORAGE_LOCKED';
    case 'LOG_FULL':
    case 'DISK_FULL':
      return 'RAFT_NODE_STORAGE_FULL';
    default:
      return 'RAFT_NODE_STORAGE_FAILED';
  }
}
