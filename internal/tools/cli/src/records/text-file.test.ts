import { expect, it } from 'vitest';
import { decodeInput, decodeText } from './text-file.ts';

const text = '{"broker.rack": "Zürich"}\r\n';
const swapped = (bytes: Buffer): Buffer => Buffer.from(bytes).swap16();

it.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a byte-order mark', Buffer.from(`\uFEFF${text}`)],
  ['UTF-16, little-endian', Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['UTF-16, big-endian', swapped(Buffer.from(`\uFEFF${text}`, 'utf16le'))],
])('reads %s', (_name, bytes) => {
  expect(decodeText(bytes)).toBe(text);
});

it('refuses what would become other letters', () => {
  const allowed = 'is not UTF-8 text; allowed: UTF-8, or UTF-16 with a byte-order mark';
  expect(() => decodeText(Buffer.from('{\n\n"Zürich"}\n', 'latin1'))).toThrow(`${allowed} (line 3)`);
  expect(() => decodeText(Buffer.from(text, 'utf16le'))).toThrow(`${allowed} (line 1)`);
});

async function* inChunks(bytes: Buffer, size: number): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

it.each([1, 2, 3, 1000])('reads stdin in pieces of %i bytes', async (size) => {
  const read = async (bytes: Buffer): Promise<Buffer> => {
    const chunks = await Array.fromAsync(decodeInput(inChunks(bytes, size), 'stdin'));
    return Buffer.concat(chunks);
  };
  const marked = Buffer.from(`\uFEFF${text}😀`, 'utf16le');
  for (const bytes of [Buffer.from(`${text}😀`), Buffer.from(`\uFEFF${text}😀`), marked, swapped(marked)]) {
    expect(String(await read(bytes))).toBe(`${text}😀`);
  }
  for (const bytes of [Buffer.alloc(0), Buffer.from([0xef, 0xbb]), Buffer.from([0xff, 0x00, 0x0a])]) {
    expect(await read(bytes)).toEqual(bytes);
  }
  await expect(read(marked.subarray(0, -1))).rejects.toThrow('stdin is not UTF-16LE text; allowed: UTF-8');
});

it('rejects a UTF-16 file to which single-byte lines were appended', () => {
  const bytes = Buffer.concat([Buffer.from('\uFEFFa=1\r\n', 'utf16le'), Buffer.from('b=22\r\n')]);
  expect(() => decodeText(bytes)).toThrow('mixes UTF-16 with another encoding');
});
