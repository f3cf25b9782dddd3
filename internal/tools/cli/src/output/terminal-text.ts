import { escapeCodeUnit } from '@streambus/runtime';

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Control characters except tab and line feed, and characters that change the text direction. */
const disturbing = /[[\p{Cc}\u200e\u200f\u2028-\u202e\u2066-\u2069]--[\t\n]]/gv;
const disturbingByte = /[^\t\n\x20-\x7e]/g;

/** Escapes characters that would move a terminal's cursor or change its state. */
export function toTerminalText(text: string): string {
  return text.replace(disturbing, escapeCodeUnit);
}

/** The same for bytes; if they are not valid UTF-8, all but ASCII is escaped. */
export function toTerminalBytes(bytes: Buffer): Buffer {
  let text: string;
  try {
    text = decoder.decode(bytes);
  } catch {
    return Buffer.from(bytes.toString('latin1').replace(disturbingByte, (byte) => `\\x${hex(byte)}`));
  }
  return Buffer.from(toTerminalText(text));
}

function hex(character: string): string {
  return character.charCodeAt(0).toString(16).padStart(2, '0');
}
