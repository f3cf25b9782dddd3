import type { SocketAddress } from '@streambus/runtime';
import { accessSettings } from '../registry/access-settings.ts';
import type { BrokerConfig } from '../registry/broker-config.ts';
import type { ConfigKey } from '../registry/config-key.ts';
import { plainName } from '../registry/listener-keys.ts';
import { formatListeners, securityProtocols } from '../values/listener-address.ts';
import { formatSocketAddress, isLoopback, isWildcard } from '../values/socket-address.ts';
import { innerListeners, tlsOfAdmin, tlsWithPeers } from './inner-tls.ts';
import { type ClientListener, clientListenersOf, peerListenOf, protocolOf } from './listeners.ts';
import { type ListenerTls, storesOf, tlsOfListener } from './tls.ts';

/** Listeners that exclude each other, that clients cannot reach, or that are reachable and insecure. */
export function findListenerConflicts(config: BrokerConfig): readonly string[] {
  return [
    ...findReplacedSettings(config),
    ...findUnknownNames(config),
    ...findUnreachable(config),
    ...findTlsConflicts(config),
    ...findSharedAddresses(config),
    ...(config.listenInsecure ? [] : findInsecure(config)),
  ];
}

/** `listeners` replaces the short form for one listener. */
function findReplacedSettings({ listeners, kafkaListen, kafkaAdvertise }: BrokerConfig): readonly string[] {
  if (listeners === undefined) return [];
  const short = {
    'kafka.listen': formatSocketAddress(kafkaListen),
    'kafka.advertise': kafkaAdvertise && formatSocketAddress(kafkaAdvertise),
  };
  const given = Object.entries(short).filter(
    ([key, value]) => value !== undefined && value !== accessSettings[key as keyof typeof short].default,
  );
  return given.map(
    ([key, value]) =>
      `${key}=${value} and listeners=${formatListeners(listeners)} are both set; allowed: kafka.listen and kafka.advertise for one listener, or listeners and advertised.listeners`,
  );
}

function findUnknownNames(config: BrokerConfig): readonly string[] {
  const { listeners = [], advertisedListeners = [] } = config;
  const withoutProtocol = listeners.filter(({ name }) => protocolOf(name, config) === undefined);
  const names = clientListenersOf(config).map(({ name }) => name);
  const unused = advertisedListeners.filter(({ name }) => name !== undefined && !names.includes(name));
  return [
    ...withoutProtocol.map(
      (listener) =>
        `listeners has ${formatListeners([listener])}, whose protocol is unknown; allowed: ${securityProtocols.join(', ')}, or a name with a protocol in listener.security.protocol.map, such as ${listener.name}:PLAINTEXT`,
    ),
    ...unused.map(
      (listener) =>
        `advertised.listeners has ${formatListeners([listener])}, and there is no such listener; allowed: ${names.join(', ')}`,
    ),
  ];
}

/** Clients cannot connect to a wildcard address, so it is never advertised. */
function findUnreachable(config: BrokerConfig): readonly string[] {
  return clientListenersOf(config).flatMap(({ key, name, listen, advertise }) => {
    if (key === 'kafka.listen' || advertise === undefined || !isWildcard(advertise.host)) return [];
    const isGiven = advertise !== listen;
    const shown = `${isGiven ? 'advertised.listeners' : 'listeners'} has ${formatListeners([{ name, ...advertise }])}`;
    const example = formatListeners([{ name, host: 'HOST', port: advertise.port || 9092 }]);
    return `${shown}, which stands for every address of this machine, so clients cannot connect to it; allowed: advertised.listeners=${example} with a host that clients can use`;
  });
}

function findTlsConflicts(config: BrokerConfig): readonly string[] {
  const listeners = clientListenersOf(config);
  const names = [...listeners.map(({ name }) => plainName(name)), ...innerListeners];
  const unused = Object.keys(config.listenerSettings ?? {}).filter((name) => !names.includes(name));
  return [
    ...unused.map(
      (name) =>
        `listener.name.${name.toLowerCase()}.* is set, and there is no such listener; allowed: ${listeners.map((each) => each.name.toLowerCase()).join(', ')}`,
    ),
    ...listeners.flatMap((listener) => {
      const tls = tlsOfListener(config, listener);
      return tls === undefined ? [] : findMissingStores(listener.name, tls);
    }),
    ...findInnerTlsConflicts(config),
  ];
}

function findInnerTlsConflicts(config: BrokerConfig): readonly string[] {
  const peer = tlsWithPeers(config);
  const admin = tlsOfAdmin(config);
  const trustsNone = peer !== undefined && storesOf(peer).trustStore === undefined;
  return [
    ...(peer === undefined ? [] : findMissingStores('peer', { ...peer, clientAuth: 'none' })),
    ...(trustsNone
      ? [
          `peer.tls=${config.peerTls}, and no CA is trusted for other brokers; allowed: ssl.truststore.location=FILE with the CA certificate, or ssl.truststore.certificates`,
        ]
      : []),
    ...(admin === undefined ? [] : findMissingStores('admin', { ...admin, clientAuth: 'none' })),
  ];
}

function findMissingStores(name: string, tls: ListenerTls): readonly string[] {
  const { config, clientAuth, keyOf } = tls;
  const { keyStore, trustStore } = storesOf(tls);
  const conflicts: string[] = [];
  if (keyStore === undefined) {
    conflicts.push(
      `the listener ${name} has TLS and no certificate; allowed: ssl.keystore.location=FILE with a private key and its certificate, which "streambus certs" creates, or ssl.keystore.key with ssl.keystore.certificate.chain`,
    );
  }
  if (config.sslKeystoreLocation !== undefined && config.sslKeystoreKey !== undefined) {
    conflicts.push(
      `${keyOf('ssl.keystore.location')} and ${keyOf('ssl.keystore.key')} are both set for the listener ${name}; allowed: one of the two`,
    );
  }
  if (clientAuth !== 'none' && trustStore === undefined) {
    conflicts.push(
      `${keyOf('ssl.client.auth')}=${clientAuth} for the listener ${name}, and no CA is trusted for client certificates; allowed: ssl.truststore.location=FILE with the CA certificates, or ssl.truststore.certificates`,
    );
  }
  return conflicts;
}

function findSharedAddresses(config: BrokerConfig): readonly string[] {
  const { adminListen } = config;
  const clients = clientListenersOf(config).map(({ key, listen }): Listening => [key, listen]);
  const all: readonly Listening[] = adminListen === undefined ? clients : [...clients, ['admin.listen', adminListen]];
  return all.flatMap(([key, address], index) => {
    const text = formatSocketAddress(address);
    const other = all.slice(0, index).find(([, each]) => formatSocketAddress(each) === text);
    if (address.port === 0 || other === undefined) return [];
    return `${other[0]}=${text} and ${key}=${text} are the same; allowed: two ports`;
  });
}

type Listening = readonly [ConfigKey, SocketAddress];

function findInsecure(config: BrokerConfig): readonly string[] {
  const adminListen = config.adminTls ? undefined : config.adminListen;
  const peerListen = config.peerTls === 'required' ? undefined : peerListenOf(config);
  const all: readonly (readonly [...Listening, string])[] = [
    ...clientListenersOf(config).flatMap((listener) => {
      const missing = missingSecurity(config, listener);
      return missing === undefined ? [] : [[listener.key, listener.listen, missing] as const];
    }),
    ...(adminListen === undefined ? [] : [['admin.listen', adminListen, 'TLS and authentication'] as const]),
    ...(peerListen === undefined ? [] : [['peer.listen', peerListen, 'TLS and authentication'] as const]),
  ];
  return all
    .filter(([, { host }]) => !isLoopback(host))
    .map(
      ([key, address, missing]) =>
        `${key}=${formatSocketAddress(address)} is reachable from other machines, without ${missing}; allowed: a loopback address, or listen.insecure=true on a trusted network`,
    );
}

/** The protection that a listener lacks (TLS, authentication); undefined if it has both. */
function missingSecurity(config: BrokerConfig, listener: ClientListener): string | undefined {
  const tls = tlsOfListener(config, listener);
  const hasAuthentication = listener.protocol.startsWith('SASL_');
  if (tls === undefined) return hasAuthentication ? 'TLS' : 'TLS and authentication';
  return hasAuthentication || tls.clientAuth === 'required' ? undefined : 'authentication';
}
