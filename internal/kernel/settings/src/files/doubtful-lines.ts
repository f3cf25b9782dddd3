import type { Doubt } from '../configuration/doubts.ts';
import { suggest } from '../configuration/suggest.ts';
import { listenerKey, parseListenerKey } from '../registry/listener-keys.ts';
import { isConfigKey, replacementOf } from '../registry/settings.ts';
import { isForeignComment } from './corrections.ts';
import { type KafkaFile, rankOf } from './kafka-file.ts';
import { toDottedKey } from './misspelled-keys.ts';

/**
 * Finds the lines of a translated file that set nothing, although they name or resemble a setting.
 *
 * @param likelyKeys - the settings that misspelled keys stand for, with or without a value
 */
export function findDoubtfulLines(
  path: string,
  file: KafkaFile,
  known: readonly string[],
  likelyKeys: ReadonlyMap<string, string>,
): readonly Doubt[] {
  const { names, rest } = file;
  return names.flatMap((name, index) => {
    const isBlank = file.read(name) === undefined;
    const isKnown = known.includes(name) || parseListenerKey(name) !== undefined;
    if (isForeignComment(name) || (!isBlank && (isKnown || !rest.includes(name)))) return [];
    const certain = isKnown ? name : likelyKeys.get(name);
    const meant = certain ?? findResembled(name, known);
    if (meant === undefined) return [];
    const key = isConfigKey(meant) ? meant : (replacementOf(meant) ?? meant);
    // Another line decides the setting, unless this one certainly would have overridden it.
    const other = file.values[key]?.name;
    const wouldWin = other === meant ? isBlank && names.indexOf(meant) < index : rankOf(meant) < rankOf(other ?? '');
    if (other !== undefined && (certain === undefined || !wouldWin)) return [];
    const reason = `${name} (in the file ${path}) ${meant === name ? 'is blank' : `may stand for ${meant}`}`;
    return [{ reason, key: normalizeKey(key) }];
  });
}

function normalizeKey(key: string): string {
  const parts = parseListenerKey(key);
  return parts === undefined ? key : listenerKey(parts);
}

/** Keys of plugins may match too, so the result is only good for explaining why a setting has disappeared. */
function findResembled(name: string, known: readonly string[]): string | undefined {
  const prefix = /^listener\.name\.[^.]+\./.exec(name)?.[0] ?? '';
  const key = toDottedKey(name.slice(prefix.length));
  const found = suggest(key, known) ?? known.find((each) => each.includes('.') && key.includes(each));
  return found && prefix + found;
}
