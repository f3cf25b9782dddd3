import type { BrokerConfig } from '../registry/broker-config.ts';
import type { ConfigKey } from '../registry/config-key.ts';
import { adminLoginOf, hasOpenListener } from './admin-login.ts';
import { hasAuthorizer } from './authorizer.ts';
import { findDoubt } from './doubts.ts';
import { clientListenersOf } from './listeners.ts';
import { type EffectiveConfig, overridesFile } from './resolve.ts';

interface Protection {
  /** Data directories store this name. */
  readonly name: string;
  /** The setting that turns it off on purpose. */
  readonly key: ConfigKey;
  /** The other settings, also of Apache Kafka, that can turn it on. */
  readonly impliedBy?: readonly string[];
  isOn(config: BrokerConfig): boolean;
}

export const aclProtection = 'ACLs';

const protocolKeys = ['listeners', 'listener.security.protocol.map'];
const authenticationKeys = [...protocolKeys, 'ssl.client.auth'];

const protections: readonly Protection[] = [
  { name: aclProtection, key: 'authorizer.class.name', impliedBy: authenticationKeys, isOn: hasAuthorizer },
  {
    name: 'client authentication',
    key: 'ssl.client.auth',
    impliedBy: protocolKeys,
    isOn: (config) => !hasOpenListener(config),
  },
  {
    name: 'client TLS',
    key: 'listener.security.protocol.map',
    impliedBy: protocolKeys,
    isOn: (config) => clientListenersOf(config).every(({ protocol }) => protocol.endsWith('SSL')),
  },
  {
    name: 'peer TLS',
    key: 'peer.tls',
    impliedBy: [
      'listener.security.protocol.map',
      'controller.listener.names',
      'inter.broker.listener.name',
      'security.inter.broker.protocol',
    ],
    isOn: ({ peerTls }) => peerTls !== 'none',
  },
  { name: 'admin TLS', key: 'admin.tls', isOn: ({ adminTls }) => adminTls },
  {
    name: 'admin authentication',
    key: 'admin.login',
    impliedBy: ['admin.tls'],
    isOn: (config) => adminLoginOf(config) === 'all',
  },
  { name: 'the audit log', key: 'audit.log.file', isOn: ({ auditLogFile }) => auditLogFile !== undefined },
];

/** The names of the security features that a configuration turns on. */
export function protectionsOf(config: BrokerConfig): readonly string[] {
  return protections.filter(({ isOn }) => isOn(config)).map(({ name }) => name);
}

/** Returns those of the `earlier` features that a doubtful setting turns off, although no flag or variable says so. */
export function findLostProtections(
  earlier: readonly string[],
  { config, entries, doubts }: EffectiveConfig,
): readonly { readonly name: string; readonly reason: string }[] {
  return protections.flatMap(({ name, key, impliedBy = [], isOn }) => {
    const doubt = findDoubt(doubts, key, ...impliedBy);
    if (doubt === undefined || !earlier.includes(name) || isOn(config)) return [];
    // The key excuses nothing if it is set to a value that asks for the feature.
    const isChosen = entries.some(
      (each) => each.key === key && overridesFile(each.source) && each.value !== 'required',
    );
    return isChosen ? [] : [{ name, reason: doubt.reason }];
  });
}
