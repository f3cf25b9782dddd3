import { brokerSettings } from './broker-settings.ts';
import type { ConfigDefinition } from './config-definition.ts';
import { topicSettings } from './topic-settings.ts';

/** A broker setting: the default of a topic setting, or one of {@link brokerSettings}. */
export interface BrokerConfigDefinition {
  readonly name: string;
  readonly definition: ConfigDefinition;
  /** {@link ConfigSynonym.multiplier}, or 1. */
  readonly multiplier: number;
}

/** The formats of members of lists. */
const memberFormats = { 'PARTITION:BROKER': /^\d+:\d+$/ } as const;

/** Every setting of a topic, by name. */
export const topicConfigDefinitions: readonly ConfigDefinition[] = topicSettings.map((setting) => {
  if (!('memberFormat' in setting)) return setting;
  const { memberFormat: description, ...definition } = setting;
  return { ...definition, members: { pattern: memberFormats[description], description } };
});

/** {@link topicConfigDefinitions} by name. */
export const topicConfigs: ReadonlyMap<string, ConfigDefinition> = new Map(
  topicConfigDefinitions.map((definition) => [definition.name, definition]),
);

/**
 * Broker settings that can be changed at runtime, by name: the defaults of topic settings, and {@link brokerSettings}.
 */
export const brokerConfigs: ReadonlyMap<string, BrokerConfigDefinition> = new Map([
  ...topicConfigDefinitions.flatMap((definition) =>
    definition.synonyms.map(({ name, multiplier = 1 }) => [name, { name, definition, multiplier }] as const),
  ),
  ...brokerSettings.map(
    (definition) => [definition.name, { name: definition.name, definition, multiplier: 1 }] as const,
  ),
]);
