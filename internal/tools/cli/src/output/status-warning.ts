import type { WarningCode } from '@streambus/runtime';

/** A line of `cluster status` about something that needs attention. */
export function formatStatusWarning(message: string, code: WarningCode): string {
  return `warning: ${message} [${code}]\n`;
}
