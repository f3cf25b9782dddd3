import { apis } from '@streambus/kafka';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { asNeverSent, ClientError } from '../support/errors/client-error.ts';
import { protocolError } from '../support/errors/protocol-error.ts';

const setting = 'streambus.delay.enable';
const topicResource = 2;
/** How long the client relies on a topic's setting before it reads it again. */
const maxAgeMs = 30_000;

/** A topic that had the setting. */
interface Confirmation {
  readonly topicId: string | undefined;
  /** In monotonic milliseconds. */
  readonly atMs: number;
}

interface TopicSetting {
  readonly topicId: string | undefined;
  /** Undefined if the cluster does not know the setting. */
  readonly value: string | undefined;
}

/** Verifies that topics delay and deduplicate records. A topic without the setting ignores the headers silently. */
export class DelaySupport {
  readonly #link: ClusterLink;
  readonly #confirmed = new Map<string, Confirmation>();
  readonly #loading = new Map<string, Promise<TopicSetting>>();

  constructor(link: ClusterLink) {
    this.#link = link;
  }

  /**
   * @param option - the option of the record, for the error message
   * @returns undefined if the topic is known to have the setting. The promise rejects with a ClientError if it has not
   */
  check(topic: string, option: string): Promise<void> | undefined {
    const { ports, view } = this.#link;
    const confirmed = this.#confirmed.get(topic);
    const isFresh = confirmed !== undefined && ports.clock.monotonicMs() - confirmed.atMs < maxAgeMs;
    return isFresh && confirmed.topicId === view.topic(topic)?.id ? undefined : this.#verify(topic, option);
  }

  /** Whether {@link check} has accepted records for an earlier topic of this name. */
  isRecreated(topic: string, topicId: string | undefined): boolean {
    const confirmed = this.#confirmed.get(topic);
    return confirmed !== undefined && confirmed.topicId !== topicId;
  }

  /** Call it for a deleted topic without pending records. */
  forget(topic: string): void {
    this.#confirmed.delete(topic);
  }

  /** Checks a recreated topic for records that are already accepted. @throws ClientError; `retriable` if undecided */
  recheck(topic: string): Promise<void> {
    return this.#verify(topic, 'delayMs and deduplicate since it was created again');
  }

  async #verify(topic: string, option: string): Promise<void> {
    const loading = this.#loading.get(topic) ?? this.#load(topic).finally(() => this.#loading.delete(topic));
    this.#loading.set(topic, loading);
    const { topicId, value } = await loading.catch((thrown) => {
      throw thrown instanceof ClientError ? asNeverSent(thrown) : thrown;
    });
    if (value === 'true') {
      this.#confirmed.set(topic, { topicId, atMs: this.#link.ports.clock.monotonicMs() });
      return;
    }
    if (this.#link.view.topic(topic)?.isQueue)
      throw new ClientError(
        'CLIENT_INVALID',
        `the topic ${topic} is a job queue; use add of cluster.queue instead of ${option}`,
      );
    const reason = value === undefined ? 'only StreamBus supports it' : `set ${setting}=true on the topic`;
    throw new ClientError('CLIENT_INVALID', `the topic ${topic} would ignore ${option}; ${reason}`);
  }

  async #load(topic: string): Promise<TopicSetting> {
    const link = this.#link;
    // The topic is not created, because a new one would not have the setting.
    const { id: topicId } = await link.topic(topic);
    const what = `read ${setting} of the topic ${topic}, which delayMs and deduplicate need`;
    const resources = [{ resourceType: topicResource, resourceName: topic, configurationKeys: [setting] }];
    return link.retry(what, async () => {
      const { results } = await link.callAnyBroker(apis.describeConfigs, { resources });
      const { errorCode = -1, errorMessage, configs = [] } = results[0] ?? {};
      if (errorCode === 0) return { topicId, value: configs.find(({ name }) => name === setting)?.value ?? undefined };
      const error = protocolError(`cannot ${what}`, errorCode, errorMessage);
      if (error.code !== 'CLIENT_DENIED') throw error;
      throw protocolError(`cannot ${what}`, errorCode, 'the user has no DescribeConfigs permission on the topic');
    });
  }
}
