import { accessSettings } from './access-settings.ts';
import { balanceSettings } from './balance-settings.ts';
import { brokerSettings } from './broker-settings.ts';
import { clusterSettings } from './cluster-settings.ts';
import { connectionSettings } from './connection-settings.ts';
import { type GroupProtocolSettings, groupProtocolSettings } from './group-protocol-settings.ts';
import { loginSettings } from './login-settings.ts';
import { scheduleSettings } from './schedule-settings.ts';
import type { Setting } from './setting.ts';
import { shareStateSettings } from './share-state-settings.ts';
import { storageSettings } from './storage-settings.ts';
import { tlsSettings } from './tls-settings.ts';
import { transactionSettings } from './transaction-settings.ts';

/**
 * The settings of a broker, by their keys. To add one, add an entry to one of these lists: `BrokerConfig`, the flag, the
 * environment variable, the key in the configuration file, the help text, DescribeConfigs and the documentation are
 * derived from it. The fields are described in `setting.ts`.
 *
 * The defaults of topic settings, such as `log.segment.bytes`, are not here: they are derived from the topic settings
 * of `@streambus/metadata`.
 */
export type DeclaredSettings = typeof balanceSettings &
  typeof brokerSettings &
  typeof accessSettings &
  typeof clusterSettings &
  typeof connectionSettings &
  typeof storageSettings &
  GroupProtocolSettings &
  typeof loginSettings &
  typeof scheduleSettings &
  typeof shareStateSettings &
  typeof tlsSettings &
  typeof transactionSettings;

/** See {@link DeclaredSettings}. */
export const declaredSettings: Readonly<Record<string, Setting>> = {
  ...brokerSettings,
  ...accessSettings,
  ...clusterSettings,
  ...connectionSettings,
  ...storageSettings,
  ...balanceSettings,
  ...groupProtocolSettings,
  ...loginSettings,
  ...scheduleSettings,
  ...shareStateSettings,
  ...tlsSettings,
  ...transactionSettings,
};
