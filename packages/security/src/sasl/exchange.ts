import type { Principal } from '../principal/principal.ts';

/** The result of one client message in a SASL exchange. */
export type SaslStep =
  /** The client has to send another message. */
  | { readonly outcome: 'continue'; readonly reply: Uint8Array }
  | {
      readonly outcome: 'accepted';
      readonly reply: Uint8Array;
      readonly principal: Principal;
      /** When the credentials expire, as Unix time in milliseconds; undefined if they never do. */
      readonly expiresMs?: number | undefined;
    }
  | {
      readonly outcome: 'refused';
      /** For the log of the server, never for the client. It contains no secret. */
      readonly reason: string;
      /** The user name that the client sent, if it was readable. */
      readonly user?: string | undefined;
    };

/** The server's side of one SASL exchange. It ends with the first step that is not `continue`. */
export interface SaslExchange {
  /** Handles the next message of the client. Called again only after the step before it is complete. */
  step(message: Uint8Array): SaslStep | Promise<SaslStep>;
}

/** A server's first reply is empty where the mechanism has none. */
export const emptyReply: Uint8Array = new Uint8Array();

export function refused(reason: string, user?: string): SaslStep {
  return { outcome: 'refused', reason, user };
}
