import type { BrokerConfig } from '../registry/broker-config.ts';
import { propertyOf } from '../registry/config-key.ts';
import { groupSettingsOf } from '../registry/group-settings.ts';
import { formatPeerAddress } from '../values/peer-address.ts';
import { formatSocketAddress, isWildcard } from '../values/socket-address.ts';
import type { ConfigProblem } from './errors.ts';
import { findListenerConflicts } from './listener-conflicts.ts';
import { clientListenersOf, peerAdvertiseOf } from './listeners.ts';

/** Values that are valid individually and not together: violations of the invariants 2 to 9 of {@link BrokerConfig}. */
export function findConflicts(config: BrokerConfig): readonly ConfigProblem[] {
  return [
    ...findNumberConflicts(config),
    ...findGroupConflicts(config),
    ...findListenerConflicts(config),
    ...findAuthenticationConflicts(config),
    ...findPeerConflicts(config),
    ...findStorageConflicts(config),
  ].map((message) => ({ code: 'CONFIG_CONFLICT', message }));
}

function findNumberConflicts(config: BrokerConfig): readonly string[] {
  const conflicts: string[] = [];
  const atMost = (low: string, lowValue: number, high: string, highValue: number): void => {
    if (lowValue > highValue) conflicts.push(`${low}=${lowValue} is above ${high}=${highValue}; allowed: at most that`);
  };
  atMost(
    'group.min.session.timeout.ms',
    config.groupMinSessionTimeoutMs,
    'group.max.session.timeout.ms',
    config.groupMaxSessionTimeoutMs,
  );
  atMost(
    'socket.request.max.bytes',
    config.socketRequestMaxBytes,
    'memory.max.inflight.bytes',
    config.memoryMaxInflightBytes,
  );
  // A larger request could never be received completely.
  atMost(
    'socket.request.max.bytes',
    config.socketRequestMaxBytes,
    'memory.max.buffered.bytes',
    config.memoryMaxBufferedBytes,
  );
  atMost(
    'min.insync.replicas',
    config.minInsyncReplicas,
    'default.replication.factor',
    config.defaultReplicationFactor,
  );
  atMost(
    'log.cleaner.min.compaction.lag.ms',
    config.logCleanerMinCompactionLagMs,
    'log.cleaner.max.compaction.lag.ms',
    config.logCleanerMaxCompactionLagMs,
  );
  if (config.messageMaxBytes >= config.socketRequestMaxBytes) {
    conflicts.push(
      `message.max.bytes=${config.messageMaxBytes} does not fit into a request of socket.request.max.bytes=${config.socketRequestMaxBytes}; allowed: less than that`,
    );
  }
  return conflicts;
}

function findStorageConflicts({ backupLocation, remoteLogStorageSystemEnable }: BrokerConfig): readonly string[] {
  if (!remoteLogStorageSystemEnable || backupLocation !== undefined) return [];
  return [
    'remote.log.storage.system.enable=true needs a place for old records; allowed: backup.location=s3://BUCKET/PREFIX or file:/DIRECTORY beside it',
  ];
}

function findPeerConflicts(config: BrokerConfig): readonly string[] {
  const { nodeId, peers, join } = config;
  if (join !== undefined && peers !== undefined) {
    return [
      `peers starts a new cluster, and join=${formatSocketAddress(join)} joins an existing one; allowed: one of the two`,
    ];
  }
  const conflicts = findAddressConflicts(config);
  if (peers === undefined || peers.some(({ id }) => id === nodeId)) return conflicts;
  const ids = peers.map(({ id }) => id);
  const missing = `peers has the brokers ${ids.join(', ')} and lacks this one, node.id=${nodeId}; allowed: all brokers of a new cluster, or join=HOST:PORT in place of peers for one that runs already`;
  return [missing, ...conflicts];
}

/**
 * Other brokers and their clients must be able to connect to advertised addresses. A single broker gives each client
 * the address that it used.
 */
function findAddressConflicts(config: BrokerConfig): readonly string[] {
  const { peers = [], join, listeners, kafkaListen, kafkaAdvertise, peerAdvertise, processes } = config;
  if (join === undefined && peers.length < 2 && processes === 1) return [];
  const conflicts: string[] = [];
  const kafka = clientListenersOf(config)[0].advertise ?? kafkaListen;
  if (listeners === undefined && isWildcard(kafka.host)) {
    const key = kafkaAdvertise === undefined ? 'kafka.listen' : 'kafka.advertise';
    conflicts.push(
      `${key}=${formatSocketAddress(kafka)} stands for every address of this machine, so clients of other brokers cannot connect to it; allowed: kafka.advertise=HOST:PORT with an address that clients can use`,
    );
  }
  const wild = peers.filter(({ address }) => isWildcard(address.host)).map(formatPeerAddress);
  if (wild.length > 0) {
    conflicts.push(
      `peers has ${wild.join(', ')}, to which other brokers cannot connect; allowed: the address of each broker (peer.listen can be 0.0.0.0)`,
    );
  }
  const advertised = peerAdvertise ?? (join && peerAdvertiseOf(config));
  if (advertised !== undefined && isWildcard(advertised.host)) {
    conflicts.push(
      `the address for other brokers, ${formatSocketAddress(advertised)}, stands for every address of this machine; allowed: peer.advertise=HOST:PORT with an address that they can use`,
    );
  }
  return conflicts;
}

/** Violations of invariant 9 of {@link BrokerConfig}. */
function findGroupConflicts(config: BrokerConfig): readonly string[] {
  const outside = groupSettingsOf(config).flatMap(({ brokerKey, defaultValue, isAllowed, allowed }) =>
    brokerKey === undefined || isAllowed(defaultValue)
      ? []
      : [`${brokerKey}=${defaultValue} is outside of the range for groups; allowed: ${allowed}`],
  );
  const tooShort = (['consumer', 'share', 'streams'] as const).flatMap((protocol) => {
    const [interval, timeout] = [
      `group.${protocol}.heartbeat.interval.ms`,
      `group.${protocol}.session.timeout.ms`,
    ] as const;
    const [intervalMs, timeoutMs] = [config[propertyOf(interval)], config[propertyOf(timeout)]];
    if (Number(intervalMs) < Number(timeoutMs)) return [];
    return [`${timeout}=${timeoutMs} is not longer than ${interval}=${intervalMs}; allowed: more than that`];
  });
  return [...outside, ...tooShort];
}

/** An incompletely validated token would be worse than no token. */
function findAuthenticationConflicts(config: BrokerConfig): readonly string[] {
  if (!config.saslEnabledMechanisms.includes('OAUTHBEARER')) return [];
  const required = {
    'sasl.oauthbearer.jwks.endpoint.url': config.saslOauthbearerJwksEndpointUrl,
    'sasl.oauthbearer.expected.issuer': config.saslOauthbearerExpectedIssuer,
    'sasl.oauthbearer.expected.audience': config.saslOauthbearerExpectedAudience,
  };
  const missing = Object.entries(required).flatMap(([key, value]) => (value === undefined ? [key] : []));
  if (missing.length === 0) return [];
  return [
    `sasl.enabled.mechanisms has OAUTHBEARER, and ${missing.join(', ')} is not set; allowed: OAUTHBEARER with the keys, issuer and audience of its tokens`,
  ];
}
