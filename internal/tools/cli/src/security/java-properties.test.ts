import { expect, it } from 'vitest';
import { decodeProperties } from './java-properties.ts';

it.each([
  ['Latin-1', Buffer.from('user=andré', 'latin1')],
  ['UTF-8', Buffer.from('user=andré')],
  ['UTF-8 with a byte-order mark', Buffer.from('\ufeffuser=andré')],
  ['UTF-16 with a byte-order mark', Buffer.from('\ufeffuser=andré', 'utf16le')],
])('reads %s', (_name, bytes) => {
  expect(decodeProperties(bytes)).toBe('user=andré');
});
