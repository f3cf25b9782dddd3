import { toError } from '../base/errors.ts';
import { reportIfProgrammingError } from '../base/programming-errors.ts';
import type { DiskErrorCode } from '../ports/disk.ts';
import { NetworkError, type NetworkErrorCode } from '../ports/network.ts';

const diskCodes: Readonly<Record<string, DiskErrorCode>> = {
  ENOENT: 'DISK_NOT_FOUND',
  ENOTDIR: 'DISK_NOT_FOUND',
  EEXIST: 'DISK_EXISTS',
  ENOSPC: 'DISK_FULL',
  EDQUOT: 'DISK_FULL',
  EMFILE: 'DISK_TOO_MANY_FILES',
  ENFILE: 'DISK_TOO_MANY_FILES',
  EACCES: 'DISK_DENIED',
  EPERM: 'DISK_DENIED',
  EROFS: 'DISK_DENIED',
  EBADF: 'DISK_CLOSED',
};

const networkCodes: Readonly<Record<string, NetworkErrorCode>> = {
  EADDRINUSE: 'NETWORK_ADDRESS_IN_USE',
  EADDRNOTAVAIL: 'NETWORK_ADDRESS_UNAVAILABLE',
  ENOTFOUND: 'NETWORK_ADDRESS_UNAVAILABLE',
  EAI_AGAIN: 'NETWORK_ADDRESS_UNAVAILABLE',
  EACCES: 'NETWORK_DENIED',
  EPERM: 'NETWORK_DENIED',
  ECONNREFUSED: 'NETWORK_REFUSED',
  ECONNRESET: 'NETWORK_RESET',
  EPIPE: 'NETWORK_RESET',
  ETIMEDOUT: 'NETWORK_TIMEOUT',
};

/** The system's error name, such as ENOSPC; empty if there is none. */
export function systemCode(thrown: unknown): string {
  const error = toError(thrown);
  if (exceedsQuota(error)) return 'EDQUOT';
  return 'code' in error && typeof error.code === 'string' ? error.code : '';
}

/** libuv has no name for EDQUOT, so Node reports "UNKNOWN" or "Unknown system error", depending on the call. */
function exceedsQuota(error: Error): boolean {
  if (!('errno' in error && 'code' in error && /^unknown/i.test(String(error.code)))) return false;
  return error.errno === -process.getBuiltinModule('node:os').constants.errno.EDQUOT;
}

/** The message of a failed file operation. */
export function diskReasonOf(error: Error): string {
  return exceedsQuota(error) ? 'EDQUOT: disk quota exceeded' : error.message;
}

export function diskErrorCode(error: unknown): DiskErrorCode {
  return diskCodes[systemCode(error)] ?? 'DISK_IO';
}

export function networkErrorCode(error: unknown): NetworkErrorCode {
  return networkCodes[systemCode(error)] ?? 'NETWORK_IO';
}

/** Converts the error of a socket operation to a {@link NetworkError}. */
export function networkError(what: string, thrown: unknown): NetworkError {
  reportIfProgrammingError(thrown);
  const cause = toError(thrown);
  return new NetworkError(networkErrorCode(cause), `${what}: ${reasonOf(cause)}`, {
    cause,
    outcome: 'unknown',
    retriable: true,
  });
}

/** Whether the error comes from OpenSSL, which means that the peer sent invalid data and the socket did not fail. */
export function isOfOpenSsl(error: Error): error is Error & { readonly reason: string } {
  return 'reason' in error && typeof error.reason === 'string';
}

/** OpenSSL's reason without error numbers and file names; for any other error its message. */
export function reasonOf(error: Error): string {
  if (isOfOpenSsl(error)) return error.reason;
  // If a name has several addresses and all of them failed, the outer error has no message of its own.
  if (!('errors' in error && Array.isArray(error.errors)) || error.message !== '') return error.message;
  return error.errors.map((one) => toError(one).message).join('; ');
}
