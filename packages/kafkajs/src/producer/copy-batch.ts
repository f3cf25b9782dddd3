import { copyBytes } from '@streambus/client/parts';
import { fromString } from '../arguments/with-defaults.ts';
import type { IHeaders, Message } from '../types/messages.ts';
import type { ProducerBatch, TopicMessages } from '../types/producer.ts';

/** The application's message for each copy that {@link detachMessages} has made. */
const originals = new WeakMap<Message, Message>();

/** Copies the options and arrays of a call, but not its messages. It leaves invalid values to `checkBatch`. */
export function copyBatch(batch: ProducerBatch): ProducerBatch {
  if (typeof batch !== 'object' || batch === null) return batch;
  const { topicMessages = [], acks, compression } = batch;
  const copyTopic = (one: TopicMessages): TopicMessages =>
    Array.isArray(one?.messages) ? { topic: one.topic, messages: [...one.messages] } : one;
  return {
    topicMessages: Array.isArray(topicMessages) ? topicMessages.map(copyTopic) : topicMessages,
    acks: fromString(acks),
    compression: fromString(compression),
  } as ProducerBatch;
}

/**
 * Copies messages that have to wait, with their bytes, because the caller may reuse them once `send` has returned.
 * The client copies those that it gets at once.
 */
export function detachMessages(topicMessages: readonly TopicMessages[]): TopicMessages[] {
  return topicMessages.map(({ topic, messages }) => ({ topic, messages: messages.map(detach) }));
}

/** The object that the application passed to `send`. */
export function originalOf(message: Message): Message {
  return originals.get(message) ?? message;
}

function detach(message: Message): Message {
  if (originals.has(message)) return message;
  const { key, value, headers, partition, timestamp } = message;
  // A custom partitioner may use further fields and methods of the message.
  const copy: Message = Object.setPrototypeOf(
    {
      ...message,
      key: copyContent(key),
      value: copyContent(value),
      headers: headers && copyHeaders(headers),
      partition,
      timestamp,
    },
    prototypeFor(message),
  );
  originals.set(copy, message);
  return copy;
}

/** Getters and methods of a class must run on the original, which alone has its private fields. */
function prototypeFor(message: Message): object | null {
  const prototype = Object.getPrototypeOf(message) as object | null;
  if (prototype === null || prototype === Object.prototype) return prototype;
  return new Proxy(message, {
    get(original, name) {
      const member: unknown = Reflect.get(original, name);
      return typeof member === 'function' && name !== 'constructor' ? member.bind(original) : member;
    },
  });
}

function copyHeaders(headers: IHeaders): IHeaders {
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, copyContent(value)]));
}

function copyContent<T>(content: T): T {
  return (Array.isArray(content) ? content.map(copyContent) : copyBytes(content)) as T;
}
