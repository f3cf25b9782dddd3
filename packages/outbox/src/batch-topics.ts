import type { Admin } from '@streambus/client';

export type RelayAdmin = Pick<Admin, 'config' | 'topics'>;

/** What the cluster reports about the topics of one batch. Each request is made once, when a row needs it. */
export class BatchTopics {
  readonly #admin: RelayAdmin | undefined;
  readonly #configs = new Map<string, ReturnType<RelayAdmin['config']>>();
  #topics: ReturnType<RelayAdmin['topics']> | undefined;

  constructor(admin: RelayAdmin | undefined) {
    this.#admin = admin;
  }

  /** Whether the topic is known to delay records. */
  async delays(topic: string): Promise<boolean> {
    if (this.#admin === undefined) return false;
    const config = this.#configs.get(topic) ?? this.#admin.config({ topic });
    this.#configs.set(topic, config);
    return (await config).get('streambus.delay.enable')?.value === 'true';
  }

  /** Whether the topic is known to exist without this partition. */
  async lacksPartition(topic: string, partition: number): Promise<boolean> {
    this.#topics ??= this.#admin?.topics();
    const topics = (await this.#topics) ?? [];
    return topics.some(({ name, partitions }) => name === topic && partitions.length <= partition);
  }
}
