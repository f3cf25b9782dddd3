import { ForeignValue } from '../configuration/foreign-value.ts';
import { parseListenerKey } from '../registry/listener-keys.ts';
import {
  formatListeners,
  type ListenerAddress,
  type ProtocolMap,
  parseListeners,
  parseProtocolMap,
} from '../values/listener-address.ts';
import { formatSocketAddress, isLoopback, isWildcard } from '../values/socket-address.ts';
import type { KafkaFile } from './kafka-file.ts';

/** The controller port in Kafka's sample files, and the default peer port of StreamBus. */
const usualPeerPort = 9093;

/** Facts about the listeners that other parts of the translation need. */
export interface TranslatedListeners {
  /** All host names that this broker uses for itself. */
  readonly ownHosts: ReadonlySet<string>;
  /** The address at which other brokers can reach this one, if the file gives it. */
  readonly peerAdvertise: string | undefined;
  /** Whether clients authenticate. */
  readonly hasAuthentication: boolean;
}

/**
 * Translates listeners. Kafka's list includes controller and inter-broker listeners, which StreamBus replaces with the
 * single `peer.listen`.
 */
export function translateListeners(file: KafkaFile): TranslatedListeners {
  const inner = ['controller.listener.names', 'control.plane.listener.name'].flatMap((name) => file.takeList(name));
  const isInner = ({ name = '' }: ListenerAddress): boolean => inner.some((each) => each.toUpperCase() === name);
  translateOldNames(file);
  const own = ['listeners', 'advertised.listeners'].map((key) => {
    const text = file.take(key);
    const parsed = text === undefined ? [] : parseListeners(text, 0);
    // The message about a wrong value is the same as for any other file.
    if (parsed === undefined) file.set(key, key, text ?? '');
    const forClients = (parsed ?? []).filter((listener) => !isInner(listener));
    if (forClients.length > 0) file.set(key, key, formatListeners(forClients));
    return { all: parsed ?? [], peer: parsed?.find(isInner) };
  });
  const [listen, advertise] = own.map(({ peer }) => peer);
  if (listen !== undefined) file.set('peer.listen', 'listeners', formatSocketAddress(listen));
  const isReachable = ({ host }: ListenerAddress): boolean => !isWildcard(host);
  const reachable = own.flatMap(({ all }) => all).filter(isReachable);
  const advertised = [advertise, listen].find((each) => each !== undefined && isReachable(each));
  // Brokers reach each other at the host advertised to clients, unless the controllers have a different host.
  const host = advertised?.host ?? own[1]?.all.find(isReachable)?.host;
  const port = advertised?.port ?? listen?.port ?? usualPeerPort;
  const peerAdvertise = host && formatSocketAddress({ host, port });
  if (listen !== undefined && peerAdvertise !== undefined) {
    file.set('peer.advertise', 'advertised.listeners', peerAdvertise);
  }
  keepLocal(file);
  translateTls(file, inner);
  const protocols = protocolsOf(file);
  const hasAuthentication = (parseListeners(file.values['listeners']?.value ?? '', 0) ?? []).some(({ name = '' }) =>
    (protocols[name] ?? name).startsWith('SASL_'),
  );
  return { ownHosts: new Set(reachable.map((each) => each.host)), peerAdvertise, hasAuthentication };
}

/**
 * Kafka advertises the machine's host name if it listens on all addresses and no other name is given. A single
 * StreamBus broker advertises the address that the client used, as with `kafka.listen`. In a cluster, the other brokers
 * must know the address.
 */
export function adviseLoneBroker(file: KafkaFile): void {
  const text = file.values['listeners']?.value;
  const [only, ...others] = parseListeners(text ?? '', 0) ?? [];
  const isAlone = file.values['peers'] === undefined && file.values['join'] === undefined;
  if (text === undefined || only === undefined || others.length > 0 || !isAlone) return;
  if (only.name !== 'PLAINTEXT' || !isWildcard(only.host) || file.values['advertised.listeners'] !== undefined) return;
  const otherwise = new ForeignValue('listeners', { value: text });
  const given = { value: formatSocketAddress(only) };
  file.values['listeners'] = new ForeignValue('listeners', given, { unless: ['peers', 'join'], otherwise });
}

/** Kafka 2.8 still supports the settings that predate `listeners`. */
function translateOldNames(file: KafkaFile): void {
  const pairs = [
    ['listeners', 'host.name', 'port'],
    ['advertised.listeners', 'advertised.host.name', 'advertised.port'],
  ] as const;
  for (const [key, hostName, portName] of pairs) {
    const [host, port] = [file.take(hostName), file.take(portName)];
    if (file.read(key) !== undefined || (host === undefined && port === undefined)) continue;
    const used = host === undefined ? portName : hostName;
    file.set(key, used, `PLAINTEXT://${host ?? ''}:${port ?? file.read('port') ?? '9092'}`);
  }
}

/**
 * Kafka's sample files listen on all addresses without TLS, and advertise `localhost`. Only local clients can use such
 * a listener, so it stays local unless `listen.insecure` is set.
 */
function keepLocal(file: KafkaFile): void {
  const [listen, advertise] = ['listeners', 'advertised.listeners'].map((key) => file.values[key]?.value);
  const advertised = parseListeners(advertise ?? '', 0) ?? [];
  const listeners = parseListeners(listen ?? '', 0) ?? [];
  const protocols = protocolsOf(file);
  const local = listeners.map((listener): ListenerAddress => {
    const { name = '', host } = listener;
    const known = advertised.find((each) => each.name === name);
    const isLocal = known !== undefined && isLoopback(known.host) && !(protocols[name] ?? name).endsWith('SSL');
    return isLocal && isWildcard(host) ? { ...listener, host: '127.0.0.1' } : listener;
  });
  if (listen === undefined || formatListeners(local) === formatListeners(listeners)) return;
  const otherwise = new ForeignValue('listeners', { value: listen });
  const value = formatListeners(local);
  file.values['listeners'] = new ForeignValue('listeners', { value }, { unless: ['listen.insecure'], otherwise });
}

function protocolsOf(file: KafkaFile): ProtocolMap {
  return parseProtocolMap(file.read('listener.security.protocol.map') ?? '') ?? {};
}

/** Brokers use TLS with each other if Kafka's brokers or controllers do. */
function translateTls(file: KafkaFile, inner: readonly string[]): void {
  const protocols = protocolsOf(file);
  const [byName, byProtocol] = ['inter.broker.listener.name', 'security.inter.broker.protocol'];
  const between = [...inner, file.take(byName) ?? file.take(byProtocol) ?? 'PLAINTEXT'];
  file.take(byProtocol);
  const encrypted = between.find((name) => (protocols[name.toUpperCase()] ?? name).toUpperCase().endsWith('SSL'));
  if (encrypted !== undefined) {
    const name = inner.includes(encrypted)
      ? 'listener.security.protocol.map'
      : file.read(byName) === undefined
        ? byProtocol
        : byName;
    file.set('peer.tls', name, 'required');
  }
  for (const name of file.rest) {
    const listener = /^listener\.name\.([^.]+)\./.exec(name)?.[1] ?? '';
    const isOf = (other: string): boolean => other.toLowerCase() === listener.toLowerCase();
    const own = parseListenerKey(name);
    if (own === undefined) continue;
    if (encrypted !== undefined && isOf(encrypted))
      file.set(`listener.name.peer.${own.key}`, name, file.read(name) ?? '');
    if (inner.some(isOf)) file.take(name);
  }
}
