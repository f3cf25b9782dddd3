import { type Api, encodeResponse, type RequestHeader, type ResponseInputOf } from '@streambus/kafka';
import type { SendablePiece } from '@streambus/runtime';

/** An encoded response; no chunks if the protocol has none. */
export interface AuthenticationResponse {
  readonly chunks: readonly SendablePiece[];
  /** 0 means no error. */
  readonly errorCode: number;
}

/** The empty response to an invalid raw SASL message, which has no header to respond to. */
export const silence: AuthenticationResponse = { chunks: [], errorCode: 0 };

export function respondWith<A extends Api>(
  api: A,
  { apiVersion, correlationId }: RequestHeader,
  errorCode: number,
  response: ResponseInputOf<A>,
): AuthenticationResponse {
  return { chunks: encodeResponse(api, apiVersion, correlationId, response), errorCode };
}
