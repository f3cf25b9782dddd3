import type { AccessRule } from '@streambus/security';
import { formatTable } from '../../output/table.ts';

export function formatRules(rules: readonly AccessRule[]): string {
  const rows = rules.map(({ principal, permission, operation, resourceType, resourceName, pattern, host }) => {
    return [principal, permission, operation, resourceType, pattern, resourceName, host];
  });
  return formatTable(['USER', 'RULE', 'OPERATION', 'TYPE', 'PATTERN', 'RESOURCE', 'HOST'], rows);
}
