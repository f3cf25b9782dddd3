import { checkArgument, checkResult, conforms, is, isJsonObject, type Rule } from '@streambus/runtime';
import { isPrincipal, type Principal } from '../principal/principal.ts';
import { emptyReply, refused, type SaslExchange } from './exchange.ts';
import { decodeUtf8 } from './text.ts';

/** The claims of a valid token. */
export interface CheckedToken {
  readonly principal: Principal;
  /** Unix time in milliseconds. */
  readonly expiresMs: number;
}

/** Checks a token. Resolves with the reason if it is not accepted, which must not contain the token. */
export type TokenCheck = (token: string) => Promise<CheckedToken | { readonly problem: string }>;

/**
 * The server's side of SASL OAUTHBEARER (RFC 7628): one message with a token. A rejected token fails the
 * authentication at once, without the JSON error challenge, which some clients mistake for success.
 */
export function createOAuthBearerExchange(check: TokenCheck): SaslExchange {
  checkArgument('check', check, is.function);
  return {
    async step(message) {
      checkArgument('message', message, is.bytes);
      const first = parseClientFirst(message);
      if (first === undefined) return refused('the OAUTHBEARER message cannot be read');
      const { authorizationId, token } = first;
      const checked = checkResult('check', await check(token), isVerdict);
      if ('problem' in checked) return refused(checked.problem);
      const { principal, expiresMs } = checked;
      if (authorizationId !== '' && authorizationId !== principal.name) {
        return refused('the authorization id is not the user', principal.name);
      }
      return { outcome: 'accepted', reply: emptyReply, principal, expiresMs };
    },
  };
}

/**
 * RFC 7628, section 3.1: a header as in SCRAM, then pairs of keys and values. Each part ends with 0x01, and so does the
 * whole.
 */
function parseClientFirst(
  message: Uint8Array,
): { readonly authorizationId: string; readonly token: string } | undefined {
  const [header = '', ...pairs] = decodeUtf8(message)?.split('\x01') ?? [];
  const name = /^[ny],(?:a=(?<name>(?:[^=,]|=2C|=3D)+))?,$/u.exec(header);
  const isComplete = pairs.length >= 3 && pairs.at(-1) === '' && pairs.at(-2) === '';
  const token = pairs.flatMap(
    (pair) => /^auth=Bearer +(?<token>[\w.~+/=-]+)$/iu.exec(pair)?.groups?.['token'] ?? [],
  )[0];
  if (name === null || !isComplete || token === undefined) return undefined;
  const { name: authorizationId = '' } = name.groups ?? {};
  return { authorizationId: authorizationId.replaceAll('=2C', ',').replaceAll('=3D', '='), token };
}

/** Without `expiresMs`, the session would outlive the token. */
const isVerdict: Rule = [
  (value) =>
    isJsonObject(value) &&
    ('problem' in value || (conforms(value['principal'], isPrincipal) && conforms(value['expiresMs'], is.number()))),
  '{ principal, expiresMs } or { problem }',
];
