import { expect, it } from 'vitest';
import { toTerminalBytes } from './terminal-text.ts';

it.each([
  ['text stays', 'Zürich\tüber\n', 'Zürich\tüber\n'],
  ['colours and cursors are escaped', '\u001b[2Ja\rb\u009b', '\\u001b[2Ja\\u000db\\u009b'],
  ['so are changes of direction', 'a\u202eb', 'a\\u202eb'],
  ['and bytes that are not text', Buffer.from([0x61, 0xff, 0x00, 0xc3, 0x0a]), 'a\\xff\\x00\\xc3\n'],
])('%s', (_name, given, shown) => {
  expect(toTerminalBytes(Buffer.from(given as string)).toString()).toBe(shown);
});
