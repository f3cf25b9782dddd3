/** A text of a container, and what stands for it on this machine. */
export type Translation = readonly [from: string, to: string];

/** Replaces the first translation that fits at each place. */
export function translate(text: string, translations: readonly Translation[]): string {
  let translated = '';
  for (let position = 0; position < text.length;) {
    const [from, to] = translations.find(([each]) => text.startsWith(each, position)) ?? [];
    translated += to ?? text[position];
    position += from?.length ?? 1;
  }
  return translated;
}
