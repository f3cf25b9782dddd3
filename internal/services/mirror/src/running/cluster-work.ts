import type { Topic } from '@streambus/metadata';
import { fallbackTo, SerialQueue } from '@streambus/runtime';
import { copyRules } from '../acls/rule-copier.ts';
import type { MirrorDefinition } from '../definition/mirror-definition.ts';
import { copyKinds } from '../kinds/item-copier.ts';
import { copyTopicState } from '../kinds/topic-state.ts';
import type { MirrorDependencies, MirrorReport } from '../ports/dependencies.ts';
import { shareRestorePoints } from '../returning/restore-points.ts';
import { returnTopics } from '../returning/return-topics.ts';
import { hasExports } from '../source/has-exports.ts';
import type { SourceCluster } from '../source/source-cluster.ts';
import { noteParts } from '../topics/copied-parts.ts';
import { TopicCopier } from '../topics/topic-copier.ts';
import { phaseOf } from '../topics/topic-marks.ts';

/** Comparing everything usually takes at most this fraction of the time. */
const extrasShare = 1 / 20;
/** A pass may have been slow only once, and a revoked ACL must not wait long for the next. */
const maxBackoffMs = 10_000;

export interface ClusterWorkDependencies extends MirrorDependencies {
  /** Lets all brokers prepare topics that follow the source cluster again. */
  ask(topics: readonly string[]): Promise<MirrorReport>;
  /** Asks all brokers for the partitions of these topics that they lead. */
  report(topics: readonly string[]): Promise<MirrorReport>;
  /** The topics of the mirror. */
  topics(): readonly Topic[];
}

interface Dependencies extends ClusterWorkDependencies {
  /** Runs background work, and logs its failure. */
  attempt(work: () => Promise<void>): Promise<void>;
}

/** The work that one broker does for a mirror on behalf of the whole cluster: every kind but records and offsets. */
export class ClusterWork {
  readonly #definition: MirrorDefinition;
  readonly #source: SourceCluster;
  readonly #dependencies: Dependencies;
  readonly #topics: TopicCopier;
  readonly #runs = new SerialQueue();
  #extrasDueMs = 0;
  #topicStateDueMs = 0;
  #topicStatePass: Promise<void> | undefined;
  #problem = '';
  #extrasProblem = '';

  constructor(definition: MirrorDefinition, source: SourceCluster, dependencies: Dependencies) {
    this.#definition = definition;
    this.#source = source;
    this.#dependencies = dependencies;
    this.#topics = new TopicCopier(definition, source, dependencies);
  }

  /** Why topics or other kinds do not follow the source cluster; empty if all do. */
  get problem(): string {
    return this.#problem || this.#extrasProblem;
  }

  /**
   * Compares both clusters once, after earlier calls have ended.
   *
   * @param isFull - whether the other kinds are copied even if they are not due
   * @throws ClientError if the source cluster cannot be read
   */
  async run(isFull = false): Promise<void> {
    await this.#runs.run(() => this.#run(isFull));
    // The first pass over millions of delayed records takes minutes, for which a revoked ACL must not wait.
    this.#topicStatePass ??= this.#dependencies
      .attempt(() => this.#copyTopicState())
      .finally(() => {
        this.#topicStatePass = undefined;
      });
  }

  async #run(isFull: boolean): Promise<void> {
    if (isFull) this.#extrasDueMs = 0;
    if (!this.#dependencies.isController()) {
      this.#problem = '';
      this.#extrasProblem = '';
      await this.#source.refresh();
      return;
    }
    const problem = await this.#topics.run();
    this.#problem = (await returnTopics(this.#dependencies)) || problem;
    await noteParts(this.#dependencies, this.#definition, this.#dependencies.topics());
    await this.#copyExtras();
  }

  async #copyExtras(): Promise<void> {
    const { also, name } = this.#definition;
    const { clock, topics } = this.#dependencies;
    const startedMs = clock.monotonicMs();
    if (startedMs < this.#extrasDueMs) return;
    const following = topics().filter(({ configs }) => phaseOf(configs) === 'following');
    if (also.includes('settings')) await this.#topics.copySettings(following);
    await this.#topics.noteRetentions(following);
    const copyAcls = async (): Promise<string> =>
      also.includes('acls') ? copyRules(name, this.#source, this.#dependencies) : '';
    const acls = copyAcls();
    // The first pass may have read the ACLs before a new user and its deny ACLs were created.
    const confirmAcls = (): Promise<boolean> =>
      acls
        .then(copyAcls)
        .then((problem) => problem === '')
        .catch(fallbackTo(false));
    // A kind that cannot be read must not hold back the others.
    const results = await Promise.allSettled([
      acls,
      copyKinds(this.#dependencies, this.#definition, this.#source, confirmAcls),
      shareRestorePoints(this.#dependencies, this.#source, following, this.#dependencies.report),
    ]);
    const problems = results.map((result) => (result.status === 'fulfilled' ? result.value : ''));
    this.#extrasProblem = problems.filter(Boolean).join('; ');
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    this.#extrasDueMs = nextPassMs(startedMs, clock.monotonicMs());
  }

  /** A comparison makes its own pass, and names what is not copied. */
  async #copyTopicState(): Promise<void> {
    const { clock, topics } = this.#dependencies;
    const startedMs = clock.monotonicMs();
    const isDue = this.#definition.also.includes('all') && startedMs >= this.#topicStateDueMs;
    if (!isDue || !this.#dependencies.isController() || !(await hasExports(this.#source))) return;
    const uncopied = await copyTopicState(this.#dependencies, this.#definition, this.#source, topics());
    // A pass that has not finished was mostly waiting, so its duration says nothing about its cost.
    if (uncopied.some(({ isTemporary }) => isTemporary)) return;
    this.#topicStateDueMs = nextPassMs(startedMs, clock.monotonicMs());
  }
}

function nextPassMs(startedMs: number, endedMs: number): number {
  return endedMs + Math.min((endedMs - startedMs) / extrasShare, maxBackoffMs);
}
