import { revokingSaltPrefix } from '@streambus/security';

/** Whether storing this credential ends the earlier sessions of its user. */
export function hasRevokingSalt({ salt }: { readonly salt: Uint8Array }): boolean {
  return String.fromCharCode(...salt.subarray(0, revokingSaltPrefix.length)) === revokingSaltPrefix;
}
