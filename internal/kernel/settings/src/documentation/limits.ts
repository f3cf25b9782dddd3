import { configKeys, factsOfKey } from '../registry/settings.ts';
import { shownValue, table } from './markdown.ts';

/** The table of docs/limits.md for the settings of the broker. */
export function documentLimits(): string {
  const rows = configKeys.flatMap((key) => {
    const { atLimit, defaultText, unit } = factsOfKey(key);
    return atLimit === undefined ? [] : [[`\`${key}\``, shownValue(defaultText, unit), atLimit]];
  });
  return table(['setting', 'default', 'when it is reached'], rows);
}
