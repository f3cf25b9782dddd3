/**
 * Whether a name is meant: `orders*,payments` are names and patterns, in which `*` stands for any text.
 *
 * @param hidden - what names begin with that a leading `*` does not stand for, as shells do with files
 */
export function createNameFilter(patterns: string, hidden = ''): (name: string) => boolean {
  const parts = patterns
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map((part) => {
      const expression = part.split('*').map(escaped).join('.*');
      return part.startsWith('*') && hidden !== '' ? `(?!${escaped(hidden)})${expression}` : expression;
    });
  if (parts.length === 0) return () => false;
  const expression = new RegExp(`^(?:${parts.join('|')})$`, 's');
  return (name) => expression.test(name);
}

/** Topics with such names belong to programs, such as the `_schemas` of a registry. */
export function createTopicFilter(patterns: string): (name: string) => boolean {
  return createNameFilter(patterns, '_');
}

/** The names among patterns that have no `*`. */
export function literalNames(patterns: string): readonly string[] {
  return patterns
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '' && !part.includes('*'));
}

function escaped(text: string): string {
  return text.replace(/[\\^$.|?+()[\]{}]/g, '\\$&');
}
