import { brokerConfigs } from '@streambus/metadata';
import { ForeignValue } from '../configuration/foreign-value.ts';
import { type ConfigKey, variableOf } from '../registry/config-key.ts';

/**
 * A `server.properties` file during translation. Each step consumes the settings that it knows; the settings left over
 * have no effect.
 */
export class KafkaFile {
  readonly #properties: ReadonlyMap<string, string>;
  readonly #taken = new Set<string>();
  /** The names that a step has looked for, whether or not the file has them. */
  readonly sought: Set<string> = new Set();
  /** All names in the file, also those without a value. */
  readonly names: readonly string[];
  /** Names of plugins that replace `${NAME:…}` in values. */
  readonly #providers: readonly string[];
  /** Settings of StreamBus. */
  readonly values: Record<string, ForeignValue> = {};

  constructor(properties: ReadonlyMap<string, string>) {
    // Kafka trims values too. Files generated from templates have keys without a value, which count as unset.
    const given = [...properties].map(([name, value]) => [name, value.trim()] as const);
    this.names = given.map(([name]) => name);
    // An empty cleanup policy is a value: it means infinite retention (KAFKA-19112).
    this.#properties = new Map(given.filter(([name, value]) => value !== '' || name === 'log.cleanup.policy'));
    this.#providers = this.readList('config.providers');
  }

  /** The names of the settings that have not been consumed yet. */
  get rest(): readonly string[] {
    return [...this.#properties.keys()].filter((name) => !this.#taken.has(name));
  }

  /** Returns the value of a setting and consumes it. */
  take(name: string): string | undefined {
    this.#taken.add(name);
    return this.read(name);
  }

  /** Returns the items of a list setting and consumes it. */
  takeList(name: string): readonly string[] {
    this.#taken.add(name);
    return this.readList(name);
  }

  /** Returns the items of a list setting without consuming it. */
  readList(name: string): readonly string[] {
    const members = (this.read(name) ?? '').split(',').map((member) => member.trim());
    return members.filter((member) => member !== '');
  }

  /** Returns the value of a setting without consuming it. */
  read(name: string): string | undefined {
    this.sought.add(name);
    return this.#properties.get(name);
  }

  /**
   * Sets a StreamBus setting to a value derived from the file, unless it is already set. @param unless - see {@link
   * refuse}
   */
  set(key: string, name: string, value: string, unless?: ConfigKey): void {
    const provider = /\$\{([^}:]+):/.exec(value)?.[1];
    const isProvided = provider !== undefined && this.#providers.includes(provider);
    const problem = `is taken from a configuration provider, which StreamBus does not have; allowed: the value itself, or ${variableOf(key)} in the environment`;
    this.values[key] ??= new ForeignValue(name, isProvided ? { problem } : { value }, unless && { unless: [unless] });
  }

  /** Marks a setting of the file as unusable. The problem disappears if another source sets `key` or `unless`. */
  refuse(key: ConfigKey, name: string, problem: string, unless?: ConfigKey): void {
    this.values[key] ??= new ForeignValue(name, { problem }, unless && { unless: [unless] });
  }
}

/** If several settings define one value, the lowest rank wins: log.retention.ms before .minutes before .hours. */
export function rankOf(name: string): number {
  const synonyms = brokerConfigs.get(name)?.definition.synonyms ?? [];
  return synonyms.findIndex((synonym) => synonym.name === name);
}
