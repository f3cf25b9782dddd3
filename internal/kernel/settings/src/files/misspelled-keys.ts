import { brokerConfigs } from '@streambus/metadata';
import { didYouMean, findMisspelled } from '../configuration/suggest.ts';
import { settingsWithoutCounterpart } from '../registry/kafka-differences.ts';
import { configKeys, factsOfKey } from '../registry/settings.ts';
import type { KafkaFile } from './kafka-file.ts';

/** Every setting of Apache Kafka and its plugins has a dot, except `listeners` and the former `port`. */
const propertyName = /^(?:[\w-]+\.[\w.-]+|listeners|port)$/;

/** The first words of the settings for encryption, authentication and authorization. */
const securityWords = ['authorizer', 'delegation', 'principal', 'sasl', 'security', 'ssl', 'tls'];

/** The other settings without which a broker protects less. Those that only grant access, such as `super.users`, are not here. */
const protections = [
  'admin.console',
  'admin.listen',
  'admin.login',
  'admin.tls',
  'audit.log.file',
  'connections.max.reauth.ms',
  'controller.listener.names',
  'inter.broker.listener.name',
  'listener.security.protocol.map',
  'listeners',
  'peer.tls',
];

/** A key that is no setting, and looks like a mistake. */
export interface MisspelledKey {
  readonly name: string;
  /** The setting that it resembles, if any. */
  readonly similar: string | undefined;
  /** The end of a message, such as `; did you mean node.id?`. */
  readonly hint: string;
  /** Whether ignoring it could leave the broker open. */
  readonly isSecurity: boolean;
}

/**
 * Finds the names of a translated file that are within two edits of a setting, or do not have the form of one. Other
 * unknown names are not suspect, because Apache Kafka passes them to plugins.
 */
export function findMisspelledKeys(file: KafkaFile, known: readonly string[]): readonly MisspelledKey[] {
  return file.names.flatMap((name): readonly MisspelledKey[] => {
    if (known.includes(name)) return [];
    const isProperty = propertyName.test(name);
    const key = isProperty ? name : toDottedKey(name);
    const [, prefix = '', base = ''] = /^(listener\.name\.[^.]+\.)?(.*)$/.exec(key) ?? [];
    const meant = findMisspelled(base, known);
    if (isProperty)
      return meant === undefined
        ? []
        : [{ name, similar: prefix + meant, hint: `; did you mean ${prefix}${meant}?`, isSecurity: protects(meant) }];
    const hint = didYouMean(key, known) || '; allowed: lines such as node.id=1, or a JSON object';
    const similar = known.includes(base) ? key : meant && prefix + meant;
    // A word alone, such as `tls`, may be a line of nested YAML.
    const isSetting = similar !== undefined || securityWords.includes(base);
    // A shell may read the same file, and then its exports do reach the broker.
    const isExport = name.startsWith('export ');
    return [{ name, similar, hint, isSecurity: isSetting && !isExport && protects(meant ?? base) }];
  });
}

/** The settings of StreamBus and Apache Kafka. Call it right after the translation: each later read adds its name. */
export function knownNames(file: KafkaFile): readonly string[] {
  return [
    ...configKeys.flatMap((key) => [key, ...factsOfKey(key).kafkaNames]),
    ...brokerConfigs.keys(),
    ...file.sought,
    ...settingsWithoutCounterpart.flatMap(({ names }) => names.filter((name) => !name.includes('*'))),
  ];
}

/** `KAFKA_SSL_CLIENT_AUTH`, `--ssl-client-auth` and `sslClientAuth` as `ssl.client.auth`. */
export function toDottedKey(name: string): string {
  return name
    .replace(/^export /, '')
    .replace(/^(?:STREAMBUS|KAFKA(?:_CFG)?)_/, '')
    .replaceAll(/(?<=[a-z])(?=[A-Z])/g, '.')
    .split(/[\W_]+/)
    .filter(Boolean)
    .join('.')
    .toLowerCase();
}

function protects(key: string): boolean {
  return protections.includes(key) || securityWords.includes(key.split('.')[0] ?? '');
}
