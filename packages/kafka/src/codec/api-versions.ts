import { apiVersions } from '../apis/api-versions.ts';
import { errorCodes } from '../errors/error-codes.ts';
import type { ApiVersionsRow } from '../registry/registry.ts';
import { encodeResponse } from './messages.ts';

/**
 * Encodes the response to an ApiVersions request with an unsupported version: version 0 with the error
 * UNSUPPORTED_VERSION and the supported versions of ApiVersions, so that the client can try again (KIP-511).
 *
 * @param row - the supported versions of ApiVersions
 */
export function encodeUnsupportedApiVersions(correlationId: number, row: ApiVersionsRow): Uint8Array[] {
  return encodeResponse(apiVersions, 0, correlationId, { errorCode: errorCodes.UNSUPPORTED_VERSION, apiKeys: [row] });
}

const softwarePattern = /^[a-zA-Z0-9](?:[a-zA-Z0-9.-]*[a-zA-Z0-9])?$/;

/** Whether a client's software name or version is valid (KIP-511). If not, the response is INVALID_REQUEST. */
export function isClientSoftwareText(text: string): boolean {
  return softwarePattern.test(text);
}
