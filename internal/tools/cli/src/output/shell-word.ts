import { toTerminalText } from './terminal-text.ts';

/** Quotes a string as one word of a POSIX shell, in one line and without characters that a terminal would act on. */
export function shellWord(text: string): string {
  if (/^(?!=)[\w.,:=@/-]+$/.test(text)) return text;
  if (toTerminalText(text) === text && !/[\t\n]/.test(text)) return `'${text.replaceAll("'", `'\\''`)}'`;
  const toOctal = (byte: string): string => `\\${byte.charCodeAt(0).toString(8).padStart(3, '0')}`;
  return `$'${Buffer.from(text)
    .toString('latin1')
    .replace(/[^\w .,:=@/-]/g, toOctal)}'`;
}
