import { type Codec, defineChannel } from '../../api/channel.ts';
import { bytesChannel, numbered, textChannel } from './channels.ts';
import { check, checkEqual, checkRefusal } from './checks.ts';
import type { TransportComplianceCase } from './context.ts';
import { defineCase } from './define-case.ts';

const text = textChannel('text');
const extra = textChannel('extra');
const never = 600_000;

/** Fails to encode the string "not encodable", and to decode "not decodable". */
const fussyCodec: Codec<string> = {
  encode(message) {
    if (message === 'not encodable') throw new Error('not encodable');
    return new TextEncoder().encode(message);
  },
  decode(bytes) {
    const message = new TextDecoder().decode(bytes);
    if (message === 'not decodable') throw new Error('not decodable');
    return message;
  },
};

/** Cases for misused channels, and for channels that the peer lacks. */
export const channelCases: readonly TransportComplianceCase[] = [
  defineCase('Channels: no-such-channel for one that the peer does not have; the others go on', async (network) => {
    const low = network.node({ nodeId: 1, channels: [extra, text] });
    const high = network.node({ nodeId: 2, channels: [text] });
    await network.connect([low, high]);
    checkEqual(low.transport.send(2, extra, 'lost'), 'no-such-channel', 'send');
    low.transport.send(2, text, 'found');
    await network.untilReceived(high, text, 1);
    checkEqual(low.channelMetrics(2, extra).sendDrops['no-such-channel'], 1, 'drops that are counted');
  }),

  defineCase('Channels: what waited for a peer that does not have the channel is dropped', async (network) => {
    const high = network.node({ nodeId: 2, channels: [extra, text], breakerOpensAfterMs: never });
    const low = network.node({ nodeId: 1, channels: [text] });
    await high.transport.start();
    high.transport.setPeers([{ id: 1, address: network.nowhere }]);
    checkEqual(high.transport.send(1, extra, 'lost'), 'queued', 'send while nothing is known of the peer');
    high.transport.send(1, text, 'found');
    await low.transport.start();
    low.transport.setPeers([high.asPeer]);
    await network.untilReceived(low, text, 1);
    const { sendDrops, queuedMessages } = high.channelMetrics(1, extra);
    checkEqual([sendDrops['no-such-channel'], queuedMessages], [1, 0], 'what was dropped, and what still waits');
  }),

  defineCase('Channels: one that was not given at construction is refused by send and receive', async (network) => {
    const [low] = await network.pair([text]);
    await checkRefusal(() => low.transport.send(2, extra, 'lost'), undefined, 'send on another channel');
    await checkRefusal(() => low.transport.receive(extra, () => {}), undefined, 'receive of another channel');
  }),

  defineCase('Channels: a handler that was removed can be replaced', async (network) => {
    const { transport } = network.node({ nodeId: 1, channels: [extra, text] }, [extra]);
    const remove = transport.receive(extra, () => {});
    remove();
    transport.receive(extra, () => {});
    remove();
    await checkRefusal(() => transport.receive(extra, () => {}), 'TRANSPORT_STATE', 'a receive after a second removal');
  }),

  defineCase('Channels: a second handler is refused', async (network) => {
    const node = network.node({ nodeId: 1, channels: [text] });
    await checkRefusal(() => node.transport.receive(text, () => {}), 'TRANSPORT_STATE', 'a second receive');
  }),

  defineCase(
    'Channels: what arrives without a handler is dropped and counted; the next channel goes on',
    async (network) => {
      const low = network.node({ nodeId: 1, channels: [extra, text] });
      const high = network.node({ nodeId: 2, channels: [extra, text] }, [extra]);
      await network.connect([low, high]);
      low.transport.send(2, extra, 'nobody');
      await network.until('it is counted', () => high.channelMetrics(1, extra).receiveDrops['no-handler'] === 1);
      low.transport.send(2, text, 'somebody');
      await network.untilReceived(high, text, 1);
      high.receives(extra);
      low.transport.send(2, extra, 'somebody now');
      await network.untilReceived(high, extra, 1);
      checkEqual(high.messages(extra), ['somebody now'], 'node 2 receives once there is a handler');
    },
  ),

  defineCase('Channels: a message that cannot be decoded is dropped and counted; the next arrives', async (network) => {
    const fussy = defineChannel({ name: 'fussy', codec: fussyCodec });
    const [low, high] = await network.pair([fussy]);
    for (const message of ['one', 'not decodable', 'two']) low.transport.send(2, fussy, message);
    await network.untilReceived(high, fussy, 2);
    checkEqual(high.messages(fussy), ['one', 'two'], 'node 2 receives');
    const { receiveDrops, receivedMessages } = high.channelMetrics(1, fussy);
    checkEqual([receiveDrops.undecodable, receivedMessages], [1, 3], 'dropped, and received on the whole');
    checkEqual(high.heard('down'), 0, 'connections lost by that');
  }),

  defineCase('Channels: what a codec throws at send comes out of it, and nothing else suffers', async (network) => {
    const fussy = defineChannel({ name: 'fussy', codec: fussyCodec });
    const [low, high] = await network.pair([fussy]);
    low.transport.send(2, fussy, 'one');
    await checkRefusal(
      () => low.transport.send(2, fussy, 'not encodable'),
      undefined,
      'send of what cannot be encoded',
    );
    low.transport.send(2, fussy, 'two');
    await network.untilReceived(high, fussy, 2);
    checkEqual(high.messages(fussy), ['one', 'two'], 'node 2 receives');
  }),

  ...[64, 65, 1000].map((count) =>
    defineCase(`Channels: ${count} of them at once`, async (network) => {
      const channels = numbered(1, count).map((name) => textChannel(`channel ${name}`));
      const [low, high] = await network.pair(channels);
      for (const [one, other] of [[low, high] as const, [high, low] as const]) {
        for (const channel of channels) one.transport.send(other.id, channel, channel.name);
        await network.until('all arrive', () => other.received.length === count);
        check(
          other.received.every(({ channel, message }) => channel === message),
          'each message arrives on its own channel',
        );
      }
    }),
  ),

  defineCase('Channels: of more than 64, one that the peer lacks disturbs no other', async (network) => {
    const channels = numbered(1, 80).map((name) => textChannel(`channel ${name}`));
    const last = channels.at(-1) ?? text;
    const low = network.node({ nodeId: 1, channels: [...channels, extra] });
    const high = network.node({ nodeId: 2, channels });
    await network.connect([low, high]);
    low.transport.send(2, extra, 'for nobody');
    low.transport.send(2, last, 'heard');
    await network.untilReceived(high, last, 1);
    checkEqual([high.received.length, high.heard('down')], [1, 0], 'messages, and connections lost');
  }),

  defineCase('Channels: long messages of many at once, in their order', async (network) => {
    const priorities = ['urgent', 'normal', 'bulk'] as const;
    const channels = numbered(0, 99).map((name, index) => {
      return bytesChannel(`channel ${name}`, { priority: priorities[index % 3] ?? 'normal' });
    });
    const [low, high] = await network.pair(channels);
    const chosen = channels.filter((_, index) => index % 10 > 6);
    for (let round = 0; round < 3; round++) {
      for (const channel of chosen) low.transport.send(2, channel, new Uint8Array(70_000 + round).fill(round));
    }
    await network.until('all arrive', () => high.received.length === 3 * chosen.length);
    for (const channel of chosen) {
      const ends = high.messages(channel).map((message) => [message.length, message.at(-1)]);
      checkEqual(
        ends,
        [0, 1, 2].map((round) => [70_000 + round, round]),
        `the messages of '${channel.name}'`,
      );
    }
  }),
];
