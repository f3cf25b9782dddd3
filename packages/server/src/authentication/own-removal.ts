import { apis, decodeRequest, errorCode, type RequestHeader } from '@streambus/kafka';
import { type AuthenticationResponse, respondWith } from './authentication-response.ts';

/** More than the deletion of one credential takes. */
const maxFrameBytes = 64 * 1024;

/**
 * Clients remove a user with one request for each mechanism, and the first one can revoke their own session. This tells
 * them that the other credential is gone too, without calling a handler. Returns undefined for any other request.
 */
export function respondToOwnRemoval(
  user: string,
  frame: Uint8Array,
  header: RequestHeader,
): AuthenticationResponse | undefined {
  const api = apis.alterUserScramCredentials;
  if (header.apiKey !== api.key || frame.length > maxFrameBytes) return undefined;
  const { deletions, upsertions } = decodeRequest(api, header.apiVersion, frame, header.bodyStart);
  if (upsertions.length > 0 || deletions.length !== 1 || deletions[0]?.name !== user) return undefined;
  const code = errorCode('RESOURCE_NOT_FOUND');
  return respondWith(api, header, code, {
    throttleTimeMs: 0,
    results: [{ user, errorCode: code, errorMessage: null }],
  });
}
