import { createMessage, EntryType, logIndex, MessageType, nodeId, term } from '@streambus/raft';
import type { Codec } from '@streambus/transport';
import { expect, it } from 'vitest';
import { createRaftChannels } from './raft-channels.ts';

/** Decodes a message, and then overwrites the buffer in which it arrived. */
function receive<Message>(codec: Codec<Message>, message: Message): Message {
  const buffer = new Uint8Array(codec.encode(message));
  const decoded = codec.decode(buffer);
  buffer.fill(0);
  return decoded;
}

it('data that go into the log do not keep the buffer in which they arrived', () => {
  const { append, forward } = createRaftChannels();
  const data = Uint8Array.of(1, 2, 3);
  const entries = [{ type: EntryType.normal, index: logIndex(2), term: term(1), data }];
  expect(receive(append.codec, createMessage({ type: MessageType.append, to: nodeId(2), entries })).entries).toEqual(
    entries,
  );
  expect(receive(forward.codec, { type: 'propose', batch: 1, data: [data] })).toMatchObject({ data: [data] });
});
