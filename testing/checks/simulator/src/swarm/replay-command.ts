/** The command line with these flags. Those that are undefined are left out. */
export function replayCommand(flags: Readonly<Record<string, unknown>>): string {
  const words = Object.entries(flags).flatMap(([name, value]) => {
    if (value === undefined) return [];
    return value === true ? `--${name}` : `--${name} ${value}`;
  });
  return `npm run sim -- ${words.join(' ')}`;
}
