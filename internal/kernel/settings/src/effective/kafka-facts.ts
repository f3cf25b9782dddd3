import { type ConfigType, idForOutside } from '@streambus/metadata';
import type { SocketAddress } from '@streambus/runtime';
import { hasAuthorizer, standardAuthorizer } from '../configuration/authorizer.ts';
import { clientListenersOf } from '../configuration/listeners.ts';
import type { BrokerConfig } from '../registry/broker-config.ts';
import { formatListeners } from '../values/listener-address.ts';
import { formatPeerAddress } from '../values/peer-address.ts';
import { formatSocketAddress } from '../values/socket-address.ts';

/** A setting of Kafka that tools read, and that has another name here or does not exist. */
export interface KafkaFact {
  readonly name: string;
  readonly type: ConfigType;
  /** The value with which this broker was started; absent: the default. */
  readonly value?: string;
  /** The default, if there is one. */
  readonly defaultValue?: string;
  readonly documentation: string;
}

/** @param listener - the address for clients */
export function kafkaFacts(config: BrokerConfig, listener: SocketAddress): readonly KafkaFact[] {
  const { nodeId, dataDir, peers, listeners } = config;
  const [{ advertise = listener }] = clientListenersOf(config);
  const advertised = clientListenersOf(config).map(({ name, listen, advertise: given = listen }) => ({
    name,
    ...given,
  }));
  return [
    {
      name: 'broker.id',
      type: 'int',
      value: String(idForOutside(nodeId)),
      defaultValue: '-1',
      documentation: 'The same as node.id.',
    },
    {
      name: 'listeners',
      type: 'list',
      value: listeners ? formatListeners(listeners) : listenerText(listener),
      defaultValue: 'PLAINTEXT://:9092',
      documentation: 'Where clients connect: listeners, or kafka.listen.',
    },
    {
      name: 'advertised.listeners',
      type: 'list',
      value: listeners ? formatListeners(advertised) : listenerText(advertise),
      documentation: 'Where clients are told to connect: advertised.listeners, or kafka.advertise.',
    },
    {
      name: 'log.dirs',
      type: 'list',
      value: dataDir,
      documentation: 'The data directory of the broker: data.dir.',
    },
    {
      name: 'process.roles',
      type: 'list',
      value: 'broker,controller',
      documentation: 'Every broker can be the controller.',
    },
    {
      name: 'controller.quorum.voters',
      type: 'list',
      defaultValue: '',
      ...(peers !== undefined && { value: peers.map(formatPeerAddress).join(',') }),
      documentation: 'The brokers with which the cluster began: peers.',
    },
    {
      name: 'authorizer.class.name',
      type: 'string',
      defaultValue: '',
      ...(hasAuthorizer(config) && { value: standardAuthorizer }),
      documentation: 'Empty if every client may do everything.',
    },
    {
      name: 'controlled.shutdown.enable',
      type: 'boolean',
      defaultValue: 'true',
      documentation: 'A broker transfers its partition leaderships before it shuts down.',
    },
    {
      name: 'log.cleaner.enable',
      type: 'boolean',
      defaultValue: 'true',
      documentation: 'Topics with cleanup.policy=compact are compacted.',
    },
    {
      name: 'log.cleaner.threads',
      type: 'int',
      defaultValue: '1',
      documentation: 'One log is compacted at a time, whatever this is set to.',
    },
  ];
}

function listenerText(address: SocketAddress): string {
  return `PLAINTEXT://${formatSocketAddress(address)}`;
}
