import { memoryLimitBytes } from '@streambus/runtime/node';
import { type EffectiveConfig, resolveConfig } from '@streambus/settings';
import { fileLayer } from '@streambus/settings/files';

/** Resolves a `broker.json` as the service will: without the variables of this process. @throws ConfigError */
export function resolveSettings(
  path: string,
  text: string,
  overrides: Readonly<Record<string, string>> = {},
): EffectiveConfig {
  return resolveConfig([{ kind: 'set', values: overrides }, fileLayer(path, text, false)], memoryLimitBytes());
}

export function formatSettings(settings: Readonly<Record<string, unknown>>): string {
  return `${JSON.stringify(settings, undefined, 2)}\n`;
}
