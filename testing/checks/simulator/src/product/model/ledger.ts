import { assert } from '@streambus/runtime';
import type { Site } from '../stage/site.ts';
import type { Stage } from '../stage/stage.ts';
import { ItemHistory } from './item-history.ts';
import type { Moment } from './moment.ts';

/** A transaction, as its producer and the readers know it. */
export interface Transaction {
  readonly name: string;
  /** `committing`: the commit was requested, and its outcome is not known. */
  state: 'open' | 'committing' | 'committed' | 'aborted';
  committed?: Moment;
}

/** A record that a producer has sent. */
export interface SentRecord {
  /** The beginning of its value. For a tombstone, `-` and its key. */
  readonly id: string;
  readonly partition: number;
  readonly key: string | undefined;
  readonly timestampMs: number;
  readonly isDelayed: boolean;
  readonly transaction: Transaction | undefined;
  /** Undefined until it is acknowledged or read. A delayed record gets it when it is read. */
  offset?: number;
  /** When it was acknowledged or read. */
  stored?: Moment;
  /** Its producer has got the acknowledgement, and no longer retries. */
  isAcknowledged?: boolean;
  /** Its producer was told that it is certainly not written. */
  isRefused?: boolean;
}

export type TopicKind = 'plain' | 'compacted' | 'remote' | 'delaying';

/** A topic from its creation to its deletion, in the cluster where producers write to it. */
export interface Topic {
  readonly site: Site;
  readonly name: string;
  readonly topicId: string;
  readonly kind: TopicKind;
  readonly records: Map<string, SentRecord>;
  /** Sent to an earlier topic of this name, or to the one that it was copied from. They may turn up, and need not. */
  readonly strays: Map<string, SentRecord>;
  /** By partition: records below this offset may be deleted. */
  readonly deletableBelow: number[];
  /** By partition: DeleteRecords has confirmed that records below this offset are deleted. */
  readonly deletedBelow: number[];
  /** The ids of the records that each kind of group has handled. A copy shares it with its source, as its groups continue. */
  readonly handled: { readonly name: string; readonly consumers: Set<string>; readonly workers: Set<string> };
  /** Of a mirror's copy: when it had all its records, and became a topic of its own. */
  readonly adopted?: Moment;
  partitions: number;
  /** The shortest retention that it has ever had. */
  retentionMs: number;
  /** `left`: the applications have moved to a copy. `gone`: it is being deleted or truncated, and promises nothing. */
  state: 'used' | 'left' | 'gone';
  /** A request that names it got no response, and could still hit a new topic of its name. */
  hasLostRequest: boolean;
}

/** What was written, and what the cluster has promised about it. */
export class Ledger {
  readonly topics: Topic[] = [];
  /** The id that a registry has confirmed for each subject, and since when each cluster must have it. */
  readonly schemas = new Map<string, { readonly id: number; readonly stored: Map<Site, Moment> }>();
  /** The ids that records may carry, in any cluster, with their subjects. */
  readonly usedSchemaIds = new Map<number, string>();
  /** Since when each cluster must have the schedule. */
  readonly scheduled = new Map<Site, Moment>();
  /** Runs of a schedule that were due until then may be sent twice: a standby with a slow clock has taken over with a loss. */
  mayRepeatRunsUntilMs = Number.NEGATIVE_INFINITY;
  /** The cluster that the applications use. */
  home: Site;
  readonly #items: ReadonlyMap<Site, ItemHistory>;
  readonly #stage: Stage;
  #lastNumber = 0;

  constructor(stage: Stage) {
    this.#stage = stage;
    [this.home] = stage.sites;
    this.#items = new Map(stage.sites.map((site) => [site, new ItemHistory(site)]));
  }

  itemsOf(site: Site): ItemHistory {
    const history = this.#items.get(site);
    assert(history !== undefined, () => `cluster ${site.name} has a history`);
    return history;
  }

  get now(): Moment {
    return { us: this.#stage.world.nowUs, wallMs: this.#stage.latestWallMs };
  }

  /** Those that applications write to. */
  get used(): readonly Topic[] {
    return this.topics.filter(({ state }) => state === 'used');
  }

  /** A number for a name that is not used yet. */
  nextNumber(): number {
    return ++this.#lastNumber;
  }

  /** The topics that are written in a cluster, or were until the applications left. */
  of(site: Site): readonly Topic[] {
    return this.topics.filter((topic) => topic.site === site && topic.state !== 'gone');
  }

  /** Whether retention or DeleteRecords may have removed a record. */
  isDeletable({ retentionMs, deletableBelow }: Topic, { partition, offset, timestampMs }: SentRecord): boolean {
    const { latestWallMs, maxBehindMs } = this.#stage;
    if (latestWallMs + maxBehindMs - timestampMs > retentionMs) return true;
    return (offset ?? 0) < (deletableBelow[partition] ?? 0);
  }
}

/** Since when a reader of committed records has to get a record. Undefined: it does not have to. */
export function promisedSince({ stored, transaction }: SentRecord): Moment | undefined {
  if (transaction === undefined || stored === undefined) return stored;
  return transaction.committed;
}

/** The records that a retry may still write to a later topic of this name, as in Kafka, even if they were read here. */
export function unacknowledgedIn({ strays, records }: Topic): readonly (readonly [string, SentRecord])[] {
  return [...strays, ...records].filter(([, { isAcknowledged }]) => isAcknowledged !== true);
}

export function isTombstone({ id }: SentRecord): boolean {
  return id.startsWith('-');
}

/** The id of a record that was read. @param value - empty for a tombstone */
export function idOf(key: string, value: string): string {
  return value === '' ? `-${key}` : value.slice(0, value.indexOf(' '));
}

/** Whether compaction may have removed a record: a later one of its key is or may be committed. A tombstone expires. */
export function isSuperseded(topic: Topic, record: SentRecord): boolean {
  if (topic.kind !== 'compacted') return false;
  if (isTombstone(record)) return true;
  return [...topic.records.values()].some((other) => {
    const { key, offset = Number.POSITIVE_INFINITY, isRefused, transaction } = other;
    const mayCount = isRefused !== true && transaction?.state !== 'aborted' && transaction?.state !== 'open';
    return key === record.key && other !== record && mayCount && offset > (record.offset ?? 0);
  });
}
