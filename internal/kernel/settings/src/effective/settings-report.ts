import { idForOutside } from '@streambus/metadata';
import type { Logger } from '@streambus/runtime';
import { originsOf } from '../configuration/resolve.ts';
import type { BrokerConfig } from '../registry/broker-config.ts';
import type { BrokerConfigEntry } from './broker-configs.ts';

/**
 * Logs the settings that differ from the defaults, with their sources. As in Kafka, changes at runtime override
 * options, variables and the file: each such setting is logged with the command that removes the change.
 *
 * @param settings - the settings in effect, from {@link BrokerConfigs.effective}
 */
export function reportSettings(config: BrokerConfig, settings: readonly BrokerConfigEntry[], logger: Logger): void {
  const origins = originsOf(config);
  const given = origins.filter(({ source }) => source !== 'default');
  if (given.length > 0) {
    const shown = Object.fromEntries(given.map(({ key, value, from }) => [key, `${value} (${from})`]));
    logger.info({ settings: shown }, 'settings that differ from the defaults');
  }
  for (const { name, values, isImplied, type } of settings) {
    const [first] = values;
    // The value of an unknown setting may be a password.
    if (first === undefined || isImplied || type === undefined) continue;
    // The controller sets this one, so it is not a change that an operator may want to undo.
    if (name === 'balance.share.given') continue;
    const { value, source } = first;
    if (source !== 'dynamicBroker' && source !== 'dynamicCluster') continue;
    const configured = given.find(({ key }) => key === name);
    const instead = configured && ` instead of ${configured.value} (${configured.from})`;
    const scope = source === 'dynamicBroker' ? ` --broker ${idForOutside(config.nodeId)}` : '';
    const command = `streambus cluster settings --unset ${name}${scope}`;
    const level = configured === undefined || configured.value === value ? 'info' : 'warn';
    logger[level](
      {
        ...(level === 'warn' && { code: 'SB_SETTING_OVERRIDDEN' }),
        setting: name,
        value,
        configured: configured?.value,
      },
      `${name} is ${value}${instead ?? ''}, because it was changed at runtime; to undo the change, run "${command}"`,
    );
  }
}
