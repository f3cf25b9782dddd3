import { conforms, is, isObject, warnOnce } from '@streambus/runtime';
import { ClientError } from '../../support/errors/client-error.ts';
import type { AnyCodec } from './codec.ts';
import { receiptTopicOf } from './receipt-topic.ts';
import { copyTopic, topic as describeTopic, isTopicName, type Topic } from './topic.ts';

/** A topic name, the result of `topic()`, or a pattern that matches topic names. */
export type TopicSelector = string | RegExp | Topic<AnyCodec, AnyCodec>;

/** Whether a value is a valid topic name, or the result of `topic()`. */
export function isTopic(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return isTopicName(value);
  const { name, key, value: codec, choosePartition } = value as Partial<Topic>;
  return isTopicName(name) && isObject(key) && isObject(codec) && conforms(choosePartition, is.optional(is.function));
}

/** @returns a copy, because the caller may change its object @throws ClientError `CLIENT_INVALID` */
export function toTopic(given: string | Topic<AnyCodec, AnyCodec>): Topic<AnyCodec, AnyCodec> {
  return typeof given === 'object' && isTopic(given) ? copyTopic(given) : describeTopic(given as string);
}

/** The topics that a consumer reads. */
export class Subscription {
  readonly #named = new Map<string, Topic<AnyCodec, AnyCodec>>();
  readonly #patterns: RegExp[] = [];
  readonly #excluded: string | undefined;
  #matched: ReadonlyMap<string, Topic<AnyCodec, AnyCodec>> = new Map();

  /**
   * @param excluded - a topic that no pattern matches, so that a consumer does not read its own dead letters
   * @throws ClientError `CLIENT_INVALID`
   */
  constructor(selectors: TopicSelector | readonly TopicSelector[], excluded?: string | Topic<AnyCodec, AnyCodec>) {
    for (const selector of [selectors].flat()) {
      if (isPattern(selector)) this.#patterns.push(selector);
      else this.#add(toTopic(selector));
    }
    if (this.#named.size === 0 && !this.hasPatterns)
      throw new ClientError('CLIENT_INVALID', 'the array of topics is empty; it must have a topic or a pattern');
    this.#excluded = typeof excluded === 'object' ? excluded.name : excluded;
    if (this.#excluded !== undefined && this.#named.has(this.#excluded))
      warnOnce(
        `deadLetterTopic ${this.#excluded} is also consumed, so a record that keeps failing is copied forever`,
        'SB_DEAD_LETTER_LOOP',
      );
  }

  get hasPatterns(): boolean {
    return this.#patterns.length > 0;
  }

  get names(): readonly string[] {
    return [...this.#named.keys(), ...this.#matched.keys()];
  }

  /** Whether the application has named the topic, so that it is an error if it does not exist. */
  isRequired(name: string): boolean {
    return this.#named.has(name);
  }

  /** Whether the topic is read, or would be if it existed. */
  covers(name: string): boolean {
    return this.#named.has(name) || this.match([name]).length > 0;
  }

  /** Returns the topic with its codecs. Topics matched by a pattern have none. */
  topic(name: string): Topic<AnyCodec, AnyCodec> {
    return this.#named.get(name) ?? this.#matched.get(name) ?? describeTopic(name);
  }

  /** Returns the existing topics that match a pattern and are not subscribed by name. */
  match(existing: readonly string[]): readonly string[] {
    // Unlike `test`, `search` ignores the state of a global pattern.
    const matches = (name: string): boolean => this.#patterns.some((pattern) => name.search(pattern) >= 0);
    const excluded = this.#excluded === undefined ? [] : [this.#excluded, receiptTopicOf(this.#excluded)];
    return existing.filter((name) => !excluded.includes(name) && !this.#named.has(name) && matches(name));
  }

  setMatched(names: readonly string[]): void {
    this.#matched = new Map(names.map((name) => [name, this.topic(name)]));
  }

  #add(topic: Topic<AnyCodec, AnyCodec>): void {
    if (this.#named.has(topic.name))
      throw new ClientError('CLIENT_INVALID', `the topic ${topic.name} is listed twice; list each topic once`);
    this.#named.set(topic.name, topic);
  }
}

/** Also recognizes a pattern of another realm, such as that of a test runner. */
function isPattern(value: unknown): value is RegExp {
  return Object.prototype.toString.call(value) === '[object RegExp]';
}
