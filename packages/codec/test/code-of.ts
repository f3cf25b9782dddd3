import { CodecError, type CodecErrorCode } from '@streambus/codec';

/** The code of the CodecError that `work` throws. */
export function codeOf(work: () => unknown): CodecErrorCode | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    if (error instanceof CodecError) return error.code;
    throw error;
  }
}
