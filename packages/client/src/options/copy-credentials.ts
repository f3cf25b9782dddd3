import { copyBytes } from '../records/outgoing-record.ts';
import type { Login, TlsOptions } from './connect-options.ts';
import { copyFields } from './option-rules.ts';

/** Copies checked credentials, which every new connection reads. */
export function copyLogin(login: Login): Login {
  if ('authenticate' in login && login.authenticate !== undefined)
    return { mechanism: login.mechanism, authenticate: login.authenticate.bind(login) };
  return copyFields(login, ['mechanism', 'username', 'password', 'token']);
}

/** Copies TLS options with their certificates and keys. Other objects, such as a `secureContext`, are shared. */
export function copyTls(tls: TlsOptions): TlsOptions {
  const copy = (value: unknown): unknown => (Array.isArray(value) ? value.map(copy) : copyBytes(value));
  const own = Object.fromEntries(Object.entries(tls).map(([name, value]) => [name, copy(value)]));
  if (typeof tls.checkServerIdentity === 'function') own['checkServerIdentity'] = tls.checkServerIdentity.bind(tls);
  return own;
}
