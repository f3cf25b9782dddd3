import { expect, it } from 'vitest';
import { bytesCodec } from '../api/channel.ts';
import { appendPart, encodeMessage } from './queued-message.ts';
import { WriteBatch } from './write-batch.ts';

it('every range of a message has the same bytes, however its codec has split it', () => {
  const batch = new WriteBatch();
  const encodeChunks = () => ['', 'ab', 'c', '', 'def'].map((piece) => Buffer.from(piece));
  for (const codec of [bytesCodec, { ...bytesCodec, encodeChunks }]) {
    const message = encodeMessage(codec, Buffer.from(codec === bytesCodec ? 'abcdef' : ''));
    expect(message.length).toBe(6);
    for (let from = 0; from <= 6; from++) {
      for (let to = from; to <= 6; to++) {
        appendPart(batch, message, from, to);
        expect(Buffer.concat(batch.take()).toString()).toBe('abcdef'.slice(from, to));
      }
    }
  }
});

it.each([
  [{ encode: () => 'text' }, 'the encoded message'],
  [{ encode: () => Promise.reject(new Error('late')) }, 'codec.encode'],
  [{ encodeChunks: () => Buffer.of(1) }, 'codec.encodeChunks'],
  [{ encodeChunks: () => [Buffer.of(1), 'text'] }, 'a piece of the encoded message'],
])('a result that is not bytes is refused before it can corrupt a frame: %#', (methods, words) => {
  expect(() => encodeMessage({ ...bytesCodec, ...methods } as never, Buffer.of())).toThrow(words);
});
