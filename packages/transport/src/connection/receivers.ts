import { checkResult, type Rule, toError } from '@streambus/runtime';
import type { AnyChannel, Codec } from '../api/channel.ts';
import type { NodeId } from '../api/options.ts';
import { type ReceiveDropCause, receiveDropCauses } from '../api/reasons.ts';
import type { MessageHandler } from '../api/transport.ts';
import { countsOf } from '../tools/counts.ts';
import { UnfinishedMessages } from './unfinished-messages.ts';

/** The receivers of all channels, by channel number of this node. All peers share them. */
export type HandlerTable = (MessageHandler<unknown> | undefined)[];

const isAnything: Rule = [() => true, 'the message, without waiting'];

/** @throws what the codec throws; TypeError if it returns a promise */
export function decodeMessage(codec: Codec<unknown>, bytes: Uint8Array): unknown {
  return checkResult('codec.decode', codec.decode(bytes), isAnything);
}

/** Counts and delivers the messages of one peer on one channel. */
export class ChannelReceiver {
  readonly channel: AnyChannel;
  receivedMessages = 0;
  receivedBytes = 0;
  readonly drops: Record<ReceiveDropCause, number> = countsOf(receiveDropCauses);
  readonly unfinished: UnfinishedMessages;
  readonly #number: number;
  readonly #handlers: HandlerTable;

  /** @param onLoadChanged - called when the handler has reached the channel's limits, or is below them again */
  constructor(
    channel: AnyChannel,
    number: number,
    handlers: HandlerTable,
    onLoadChanged: (receiver: ChannelReceiver) => void,
  ) {
    this.unfinished = new UnfinishedMessages(channel, () => onLoadChanged(this));
    this.channel = channel;
    this.#number = number;
    this.#handlers = handlers;
  }

  /** @returns the error if the message could not be decoded */
  receive(from: NodeId, bytes: Uint8Array): Error | undefined {
    this.receivedMessages++;
    this.receivedBytes += bytes.length;
    const handler = this.#handlers[this.#number];
    if (handler === undefined) {
      this.drops['no-handler']++;
      return undefined;
    }
    let message: unknown;
    try {
      message = decodeMessage(this.channel.codec, bytes);
    } catch (thrown) {
      this.drops.undecodable++;
      return toError(thrown);
    }
    this.unfinished.track(handler(from, message), bytes.length);
    return undefined;
  }
}
