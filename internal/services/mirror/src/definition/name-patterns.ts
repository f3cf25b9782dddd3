/**
 * Creates a filter from names and patterns such as `orders*,payments`, where `*` matches any string.
 *
 * @param hidden - a prefix that a leading `*` does not match, like the dot of hidden files in a shell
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

/** Hides topics that belong to tools, such as a registry's `_schemas`, from a leading `*`. */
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
