const shownNames = 5;

/** Lists the first of several names or phrases, and counts the others. */
export function nameSome(names: readonly string[]): string {
  const others = names.length - shownNames;
  return names.slice(0, shownNames).join(', ') + (others > 0 ? ` and ${others} more` : '');
}
