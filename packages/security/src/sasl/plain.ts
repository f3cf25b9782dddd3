import { checkArgument, checkResult, is } from '@streambus/runtime';
import { isPrincipal, type Principal } from '../principal/principal.ts';
import { emptyReply, refused, type SaslExchange, type SaslStep } from './exchange.ts';
import { decodeUtf8 } from './text.ts';

/** Checks a password. Resolves with the principal of the user, or undefined if the user or the password is wrong. */
export type PasswordCheck = (user: string, password: string) => Promise<Principal | undefined>;

/**
 * The server's side of SASL PLAIN (RFC 4616): one message with authorization id, user and password, separated by NUL.
 *
 * An authorization id that is not the user is refused, because no user may act for another one.
 */
export function createPlainExchange(check: PasswordCheck): SaslExchange {
  checkArgument('check', check, is.function);
  return {
    step(message) {
      checkArgument('message', message, is.bytes);
      const parts = decodeUtf8(message)?.split('\0');
      if (parts?.length !== 3) return refused('the PLAIN message does not have 3 parts in UTF-8');
      const [authorizationId = '', user = '', password = ''] = parts;
      if (user === '') return refused('the PLAIN message has no user');
      if (password === '') return refused('the PLAIN message has no password', user);
      if (authorizationId !== '' && authorizationId !== user)
        return refused('the authorization id is not the user', user);
      return verify(check, user, password);
    },
  };
}

/** Anything but a principal, such as `false` or `null`, must not authenticate the client. */
async function verify(check: PasswordCheck, user: string, password: string): Promise<SaslStep> {
  const principal = await check(user, password);
  if (!principal) return refused('unknown user or wrong password', user);
  return { outcome: 'accepted', reply: emptyReply, principal: checkResult('check', principal, isPrincipal) };
}
