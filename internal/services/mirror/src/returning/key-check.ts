import { copiedOffsetsOf, isBeforeTruncation, isQueue, type Topic } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import { reportIfProgrammingError, SerialQueue, withDeadline } from '@streambus/runtime';
import { PartitionNotes } from '../copying/partition-notes.ts';
import type { MirrorDefinition } from '../definition/mirror-definition.ts';
import { copyAgainAdvice } from '../ports/advice.ts';
import type { DescribedPartition, MirrorDependencies } from '../ports/dependencies.ts';
import { openSource } from '../source/open-link.ts';
import type { SourceCluster } from '../source/source-cluster.ts';
import { identityProblem } from '../topics/plan-topics.ts';
import { topicMarks } from '../topics/topic-marks.ts';
import { findDifferentKey } from './compare-keys.ts';
import { openLogs } from './compared-logs.ts';

/** A longer comparison continues in the background, and a later request gets its result. */
const waitMs = 2000;

interface Verdict {
  /** Empty if the partition can fail back. */
  readonly problem: string;
  readonly isFinal: boolean;
}

interface Check {
  /** The state of the log that the verdict is for. */
  readonly position: string;
  readonly verdict: Promise<Verdict>;
}

/**
 * Holds back the failback of a compacted partition until its keys are compared with the source cluster. A restored log
 * can have other records at the copied offsets, and its last batch does not show that if compaction has removed it in
 * either cluster.
 */
export class KeyCheck {
  readonly #definition: MirrorDefinition;
  readonly #dependencies: MirrorDependencies;
  readonly #checks = new WeakMap<Partition, Check>();
  readonly #refusals = new WeakMap<Partition, string>();
  /** The source's `cleanup.policy` by topic name. */
  readonly #policies = new Map<string, string | undefined>();
  readonly #closed = new AbortController();
  /** A connection of its own, because the fetches of the copy wait for new records. */
  #source: SourceCluster | undefined;
  /** One partition is compared at a time, to limit the memory. */
  readonly #comparisons = new SerialQueue();

  constructor(definition: MirrorDefinition, dependencies: MirrorDependencies) {
    this.#definition = definition;
    this.#dependencies = dependencies;
  }

  /** Fails a partition that cannot fail back, or not yet. */
  async check(described: DescribedPartition, topic: Topic, partition: Partition): Promise<DescribedPartition> {
    const { name, configs } = topic;
    if (described.state !== 'returning' || !isBeforeTruncation(configs) || isQueue(configs)) return described;
    const problem = await this.#problemOf(topic, partition);
    return problem === '' ? described : { ...described, state: 'failed', problem: `${name} ${problem}` };
  }

  /** Adds the refusal of an earlier {@link check}, so that `status` and `stop` name it. */
  explain(described: DescribedPartition, partition: Partition): DescribedPartition {
    const problem = this.#refusals.get(partition);
    return problem === undefined || described.state !== 'returning'
      ? described
      : { ...described, state: 'failed', problem };
  }

  close(): void {
    this.#closed.abort();
    this.#source?.close();
  }

  async #problemOf(topic: Topic, partition: Partition): Promise<string> {
    const { partition: index, leaderEpoch, logEndOffset } = partition;
    const copiedEnd = copiedOffsetsOf(topic.configs)?.ends[index] ?? 0;
    if (copiedEnd === 0 || logEndOffset === 0) return '';
    const position = `${leaderEpoch} ${logEndOffset}`;
    let check = this.#checks.get(partition);
    if (check?.position !== position) {
      check = { position, verdict: this.#comparisons.run(() => this.#compare(topic, partition, copiedEnd)) };
      this.#refusals.delete(partition);
      this.#checks.set(partition, check);
    }
    const verdict = await withDeadline(check.verdict, { clock: this.#dependencies.clock, timeoutMs: waitMs });
    if (verdict?.isFinal === false) this.#checks.delete(partition);
    return verdict?.problem ?? 'is still being compared with the source cluster';
  }

  async #compare({ name, configs }: Topic, partition: Partition, copiedEnd: number): Promise<Verdict> {
    const { signal } = this.#closed;
    try {
      signal.throwIfAborted();
      this.#source ??= openSource(this.#definition, this.#dependencies);
      const source = this.#source;
      if (!source.topics.has(name)) await source.refresh();
      const changed = identityProblem({ name, id: configs.get(topicMarks.topicId) ?? '' }, source.topics.get(name));
      if (changed !== undefined) return this.#retry(changed);
      if (!partition.settings.compacted && !(await this.#mayCompact(source, name)))
        return { problem: '', isFinal: true };
      const { lastStableOffset, logEndOffset } = partition;
      // Its marker will take the offset of a copied record.
      if (lastStableOffset < logEndOffset && logEndOffset < copiedEnd)
        return this.#retry(`a transaction is open in partition ${partition.partition} at offset ${lastStableOffset}`);
      const endOffset = Math.min(copiedEnd, logEndOffset);
      const found = await findDifferentKey(
        await openLogs(partition, source, endOffset, { ...this.#dependencies, signal }),
      );
      const current = this.#dependencies.store.state.topics.get(name);
      if (current === undefined || !isBeforeTruncation(current.configs)) return this.#retry('its failback has ended');
      if (found?.mayBeDeleted)
        await new PartitionNotes(this.#dependencies.store, partition).addRange('compaction', {
          fromOffset: found.offset,
          toOffset: endOffset + 1,
        });
      if (found === undefined || found.mayBeDeleted) return { problem: '', isFinal: true };
      const problem = `has other records than the source cluster, in partition ${partition.partition} at offset ${found.offset}; ${copyAgainAdvice(partition.topic)}`;
      this.#refusals.set(partition, `${name} ${problem}`);
      return { problem, isFinal: true };
    } catch (thrown) {
      if (!signal.aborted) reportIfProgrammingError(thrown);
      return this.#retry(thrown instanceof Error ? thrown.message : String(thrown));
    }
  }

  async #mayCompact(source: SourceCluster, name: string): Promise<boolean> {
    if (!this.#policies.has(name)) {
      const { settings } = await source.settingsOf([name], ['cleanup.policy']);
      this.#policies.set(name, settings.get(name)?.effective.get('cleanup.policy'));
    }
    return this.#policies.get(name)?.includes('compact') ?? true;
  }

  /** The next comparison connects again, and so finds the current leaders. */
  #retry(reason: string): Verdict {
    this.#source?.close();
    this.#source = undefined;
    return { problem: `cannot be compared with the source cluster: ${reason}`, isFinal: false };
  }
}
