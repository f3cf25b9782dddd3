import { brokerConfigs, topicConfigs } from '@streambus/metadata';
import { groupSettingNames, isConfigKey, loggerNames } from '@streambus/settings';

/** Settings whose values are secrets, whether this broker has them or not. */
const secret = /password|secret|credential|jaas|token|\bkey$/i;

const others: ReadonlySet<string> = new Set<string>([
  ...groupSettingNames,
  ...Object.values(loggerNames),
  ...['interval.ms', 'match', 'metrics'],
]);

/**
 * The settings of a request as they are logged. A client can send any name with any value, by mistake a password too: only values of known settings are
 * shown.
 */
export function shownSettings(
  configs: readonly { readonly name: string; readonly value?: string | null; readonly configOperation?: number }[],
): Readonly<Record<string, string | null>> {
  return Object.fromEntries(
    configs.map(({ name, value = null, configOperation }) => [
      name,
      // Kafka's number for deleting a setting.
      configOperation === 1 ? null : isShown(name) ? value : '(not shown)',
    ]),
  );
}

function isShown(name: string): boolean {
  const isKnown = topicConfigs.has(name) || brokerConfigs.has(name) || isConfigKey(name) || others.has(name);
  return isKnown && !secret.test(name);
}
