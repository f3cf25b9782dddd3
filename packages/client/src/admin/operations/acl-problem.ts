import { type AccessRule, canonicalAddress, parseSubnet } from '@streambus/security';
import { isTopicName } from '../../records/topics/topic.ts';

/** Why no request can ever match an ACL. Brokers store such ACLs, as Kafka does, so tools check them first. */
export function aclProblem({ resourceType, resourceName, pattern, host }: AccessRule): string | undefined {
  const canMatch = pattern === 'literal' ? resourceName === '*' || isTopicName(resourceName) : isPrefix(resourceName);
  if (resourceType === 'topic' && !canMatch) {
    const allowed = 'one name, or a prefix without "*" in a prefixed ACL, or "*" alone for all topics';
    return `no topic can match the ${pattern} name ${JSON.stringify(resourceName)}; allowed: ${allowed}`;
  }
  // Link-local addresses have a zone, as in `fe80::1%eth0`.
  if (host === '*' || (canonicalAddress(host.replace(/%.*/, '')) ?? parseSubnet(host)) !== undefined) return undefined;
  return `no client can match the host ${JSON.stringify(host)}; allowed: an IP address, a subnet, or "*"`;
}

/** Unlike names, prefixes can be `.` and `..`. */
function isPrefix(text: string): boolean {
  return isTopicName(text.replace('.', '-'));
}
