import type { Doubt } from '../configuration/doubts.ts';
import { suggest } from '../configuration/suggest.ts';
import { parseListenerKey } from '../registry/listener-keys.ts';
import { isConfigKey, replacementOf } from '../registry/settings.ts';
import { isForeignComment } from './corrections.ts';
import { type KafkaFile, rankOf } from './kafka-file.ts';
import { toDottedKey } from './misspelled-keys.ts';

/**
 * Finds the lines of a translated file that set nothing, although they name or resemble a setting.
 *
 * @param likelyKeys - the settings that misspelled keys stand for
 */
export function findDoubtfulLines(
  path: string,
  file: KafkaFile,
  known: readonly string[],
  likelyKeys: ReadonlyMap<string, string>,
): readonly Doubt[] {
  const blank = file.names.filter((name) => file.read(name) === undefined);
  const unknown = file.rest.filter((name) => !known.includes(name) && !isForeignComment(name));
  return [...blank, ...unknown].flatMap((name) => {
    const certain = blank.includes(name) ? name : likelyKeys.get(name);
    const meant = certain ?? findResembled(name, known);
    if (meant === undefined) return [];
    const key = isConfigKey(meant) ? meant : (replacementOf(meant) ?? meant);
    // Another line decides the setting, unless this one certainly would have overridden it.
    const other = file.values[key];
    if (other !== undefined && (certain === undefined || rankOf(other.name) <= rankOf(meant))) return [];
    const reason = `${name} (in the file ${path}) ${meant === name ? 'is blank' : `may stand for ${meant}`}`;
    return [{ reason, key: parseListenerKey(key)?.key ?? key }];
  });
}

/** Keys of plugins may match too, so the result is only good for explaining why a setting has disappeared. */
function findResembled(name: string, known: readonly string[]): string | undefined {
  const key = toDottedKey(name);
  return suggest(key, known) ?? known.find((each) => each.includes('.') && key.includes(each));
}
