import { type WarningCode, warnOnce } from '@streambus/runtime';
import type { ClientSettings } from './connect-options.ts';

/**
 * Reports a call that works but is probably a mistake. The warning is emitted once per message.
 *
 * @throws the error, if the client has the option `strict`
 */
export function warnOrRefuse({ strict }: Pick<ClientSettings, 'strict'>, error: Error, code: WarningCode): void {
  if (strict) throw error;
  warnOnce(`${error.message} (the option strict of connect makes this an error)`, code);
}
