import { formatSocketAddress, isLoopback, parseSocketAddress, usualReplicationFactor } from '@streambus/settings';
import type { BrokerHolder } from './holders.ts';

/** The client that may do everything, and the name of its certificate. */
export const administrator = 'admin';

/** A broker with the host and ports to which others connect. */
export interface PlannedBroker {
  readonly id: number;
  readonly host: string;
  readonly kafkaPort: number;
  readonly peerPort: number;
  readonly adminPort: number;
}

type Settings = Readonly<Record<string, unknown>>;

/** A broker whose configuration file is in the directory. */
export interface PresentBroker extends PlannedBroker {
  readonly settings: Settings;
}

/** The default ports, for brokers that each have their own machine. */
const usualPorts = { kafkaPort: 9092, peerPort: 9093, adminPort: 9644 } as const;

/** Between the ports for clients and for brokers where brokers share a machine: 9092 and 19092. */
const peerPortDistance = 10_000;

/** Gives brokers the usual ports, or those that the first one was given by hand. On a host with several brokers the usual ports count up. */
export function planBrokers(
  brokers: readonly BrokerHolder[],
  present: readonly PlannedBroker[] = [],
): readonly PlannedBroker[] {
  const hosts = [...present.map(({ host }) => host), ...brokers.map(({ hosts: [host] }) => host)];
  return brokers.map(({ id, hosts: [host] }, index) => {
    const number = hosts.slice(0, present.length + index).filter((other) => other === host).length;
    if (hosts.filter((other) => other === host).length === 1)
      return { id, host, ...usualPorts, ...chosenPorts(present) };
    const kafkaPort = usualPorts.kafkaPort + number;
    const peerPort = kafkaPort + peerPortDistance;
    return { id, host, kafkaPort, peerPort, adminPort: usualPorts.adminPort + number };
  });
}

/** The ports for peers and operators of the first broker, unless they are only unusual because it shares its host. */
function chosenPorts([first, ...others]: readonly PlannedBroker[]): Partial<PlannedBroker> {
  if (first === undefined) return {};
  const { host, peerPort, adminPort } = first;
  const number = adminPort - usualPorts.adminPort;
  const isCounted =
    others.some((other) => other.host === host) && peerPort === usualPorts.kafkaPort + number + peerPortDistance;
  return isCounted ? {} : { peerPort, adminPort };
}

/** Whether another one of these brokers runs on the same machine. */
export function sharesMachine(broker: PlannedBroker, all: readonly PlannedBroker[]): boolean {
  return all.some(
    ({ id, host }) => id !== broker.id && (host === broker.host || (isLoopback(host) && isLoopback(broker.host))),
  );
}

/** The brokers with which a new cluster begins, or the broker through which another one joins. */
export type ClusterStart =
  { readonly begins: readonly PlannedBroker[] } | { readonly joins: PresentBroker; readonly sharesMachine: boolean };

const at = (port: number, host: string): string => formatSocketAddress({ host, port });

/** Settings that describe one broker or its machine, so another broker does not inherit them. */
const ownKeys = ['peers', 'broker.id', 'broker.rack'];

/** Only a broker on another machine inherits these. */
const directoryKeys = ['data.dir', 'log.dir', 'log.dirs'];

/**
 * The settings of a broker. In a new cluster it uses TLS for all connections, and its clients need a certificate. A
 * broker that joins gets the settings of a present one, with its own id and addresses.
 */
export function settingsOf(broker: PlannedBroker, cluster: ClusterStart): Settings {
  const { id, host, kafkaPort, peerPort, adminPort } = broker;
  const everywhere = host.includes(':') ? '::' : '0.0.0.0';
  const listen = isLoopback(host) ? host : everywhere;
  const addresses = {
    'peer.listen': at(peerPort, listen),
    'peer.advertise': at(peerPort, host),
    'admin.listen': at(adminPort, listen),
  };
  if ('joins' in cluster) {
    const { joins: model } = cluster;
    const dropped = cluster.sharesMachine ? [...ownKeys, ...directoryKeys] : ownKeys;
    const portDistance = kafkaPort - usualPorts.kafkaPort;
    return {
      ...Object.fromEntries(Object.entries(model.settings).filter(([key]) => !dropped.includes(key))),
      'node.id': id,
      listeners: moveListeners(model, 'listeners', listen, portDistance),
      'advertised.listeners': moveListeners(model, 'advertised.listeners', host, portDistance),
      ...addresses,
      join: at(model.peerPort, model.host),
    };
  }
  const replicas = usualReplicationFactor(cluster.begins.length);
  return {
    'node.id': id,
    listeners: `SSL://${at(kafkaPort, listen)}`,
    'advertised.listeners': `SSL://${at(kafkaPort, host)}`,
    ...addresses,
    peers: cluster.begins.map((each) => `${each.id}@${at(each.peerPort, each.host)}`).join(','),
    'ssl.keystore.location': 'broker.pem',
    'ssl.truststore.location': 'authority.pem',
    'ssl.client.auth': 'required',
    'peer.tls': 'required',
    'admin.tls': true,
    'authorizer.class.name': 'StandardAuthorizer',
    'super.users': `User:CN=${administrator}`,
    'default.replication.factor': replicas,
    'min.insync.replicas': Math.max(1, replicas - 1),
    'balance.enable': true,
    'config.strict': '0.5',
  };
}

/** The listeners of a present broker on another host. One that serves only its own machine stays on loopback. */
function moveListeners(model: PresentBroker, key: string, host: string, portDistance: number): string {
  return String(model.settings[key]).replaceAll(/(?<=:\/\/)\[?([^,\]]*)\]?:(\d+)/g, (_, old: string, port: string) => {
    const isLocal = isLoopback(old) && !isLoopback(model.host);
    return at(Number(port) + portDistance, isLocal ? old : host);
  });
}

/** Reads back the broker of {@link settingsOf}; undefined if an operator has changed the file into something else. */
export function readPlannedBroker(text: string): PresentBroker | undefined {
  try {
    const settings = JSON.parse(text) as Settings;
    const [kafka, peer, admin] = ['advertised.listeners', 'peer.advertise', 'admin.listen'].map((key) =>
      parseSocketAddress(String(settings[key]).replaceAll(/^\w+:\/\/|,.*/g, '')),
    );
    if (typeof settings['node.id'] !== 'number' || !settings['listeners'] || !kafka || !peer || !admin)
      return undefined;
    const ports = { kafkaPort: kafka.port, peerPort: peer.port, adminPort: admin.port };
    return { id: settings['node.id'], host: kafka.host, ...ports, settings };
  } catch {
    return undefined;
  }
}

/** The properties with which Kafka's tools and the commands of StreamBus connect as a client. */
export function clientProperties(directory: string, brokers: readonly PlannedBroker[]): string {
  const bootstrap = brokers.map(({ host, kafkaPort: port }) => formatSocketAddress({ host, port })).join(',');
  return [
    "# streambus topics list --command-config THIS_FILE; Kafka's tools and Java clients read it as well.",
    ...(bootstrap === '' ? [] : [`bootstrap.servers=${bootstrap}`]),
    'security.protocol=SSL',
    'ssl.keystore.type=PEM',
    `ssl.keystore.location=${directory}/client.pem`,
    'ssl.truststore.type=PEM',
    `ssl.truststore.location=${directory}/authority.pem`,
    '',
  ].join('\n');
}
