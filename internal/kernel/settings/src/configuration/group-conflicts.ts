import type { BrokerConfig } from '../registry/broker-config.ts';
import { propertyOf } from '../registry/config-key.ts';
import { groupSettingsOf } from '../registry/group-settings.ts';

/** Violations of invariant 9 of {@link BrokerConfig}. */
export function findGroupConflicts(config: BrokerConfig): readonly string[] {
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
