import type { BrokerConfig } from '../registry/broker-config.ts';
import type { ConfigKey } from '../registry/config-key.ts';
import { adminLoginOf, hasOpenListener } from './admin-login.ts';
import { hasAuthorizer } from './authorizer.ts';
import { clientListenersOf } from './listeners.ts';
import { originsOf } from './resolve.ts';

interface Protection {
  /** Data directories store this name. */
  readonly name: string;
  /** The setting that turns it off on purpose. */
  readonly key: ConfigKey;
  isOn(config: BrokerConfig): boolean;
}

export const aclProtection = 'ACLs';

const protections: readonly Protection[] = [
  { name: aclProtection, key: 'authorizer.class.name', isOn: hasAuthorizer },
  { name: 'client authentication', key: 'ssl.client.auth', isOn: (config) => !hasOpenListener(config) },
  {
    name: 'client TLS',
    key: 'listener.security.protocol.map',
    isOn: (config) => clientListenersOf(config).every(({ protocol }) => protocol.endsWith('SSL')),
  },
  { name: 'peer TLS', key: 'peer.tls', isOn: ({ peerTls }) => peerTls !== 'none' },
  { name: 'admin TLS', key: 'admin.tls', isOn: ({ adminTls }) => adminTls },
  { name: 'admin authentication', key: 'admin.login', isOn: (config) => adminLoginOf(config) === 'all' },
  { name: 'the audit log', key: 'audit.log.file', isOn: ({ auditLogFile }) => auditLogFile !== undefined },
];

/** The names of the security features that a configuration turns on. */
export function protectionsOf(config: BrokerConfig): readonly string[] {
  return protections.filter(({ isOn }) => isOn(config)).map(({ name }) => name);
}

/** Returns those of the `earlier` features that are off now, although no flag or variable says so. */
export function findLostProtections(earlier: readonly string[], config: BrokerConfig): readonly string[] {
  const chosen = originsOf(config).filter(({ source }) => source !== 'default' && source !== 'preset');
  return protections
    .filter(
      ({ name, key, isOn }) => earlier.includes(name) && !isOn(config) && chosen.every((each) => each.key !== key),
    )
    .map(({ name }) => name);
}
