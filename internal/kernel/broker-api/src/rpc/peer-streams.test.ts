import { silentLogger } from '@streambus/runtime';
import type { MessageHandler, TransportListener } from '@streambus/transport';
import { expect, it } from 'vitest';
import { PeerStreams } from './peer-streams.ts';

/** Broker 1 with a connection to broker 2, whose messages come back as if broker 2 had sent them. */
function createEcho(): { readonly streams: PeerStreams; readonly listener: TransportListener } {
  const streams = new PeerStreams(silentLogger);
  const { codec } = streams.channel;
  let handler: MessageHandler<never> | undefined;
  let listener: TransportListener = {};
  streams.attach({
    send(to, _channel, message) {
      const chunks = codec.encodeChunks?.(message as never) ?? [];
      handler?.(to, codec.decode(Buffer.concat(chunks)) as never);
      return 'queued';
    },
    receive(_channel, given) {
      handler = given as never;
      return () => {};
    },
    subscribe(given) {
      listener = given;
      return () => {};
    },
  });
  return { streams, listener };
}

it('a peer of an earlier version has no feature bits, and gets no messages', () => {
  const { streams, listener } = createEcho();
  listener.onPeerUp?.({ id: 2, incarnation: 1, features: 0 });
  expect([streams.isAvailable(2), streams.sendToFollower(2, []), streams.sendToLeader(2, new Uint8Array(1))]).toEqual([
    false,
    false,
    false,
  ]);
});

it('messages of leaders and followers are told apart, and both hear that the connection is lost', () => {
  const { streams, listener } = createEcho();
  const heard: string[] = [];
  streams.serve({
    onMessage: (from, message) => heard.push(`follower ${from}: ${Buffer.from(message)}`),
    onDown: (from) => heard.push(`follower ${from} is gone`),
  });
  const stop = streams.listen(2, {
    onMessage: (message) => heard.push(`leader: ${Buffer.from(message)}`),
    onDown: () => heard.push('the leader is gone'),
  });
  listener.onPeerUp?.({ id: 2, incarnation: 1, features: streams.features });
  streams.sendToLeader(2, Buffer.from('progress'));
  streams.sendToFollower(2, [Buffer.from('re'), Buffer.from('cords')]);
  listener.onPeerDown?.(2, 'reset');
  expect(heard).toEqual(['follower 2: progress', 'leader: records', 'follower 2 is gone', 'the leader is gone']);
  stop();
  expect(streams.sendToLeader(2, Buffer.from('late'))).toBe(false);
});

it('an invalid message is logged, and does not end the broker', () => {
  const { streams, listener } = createEcho();
  streams.listen(2, {
    onMessage() {
      throw new RangeError('too short');
    },
    onDown() {},
  });
  listener.onPeerUp?.({ id: 2, incarnation: 1, features: streams.features });
  expect(streams.sendToFollower(2, [])).toBe(true);
});
