import { ClientError } from '@streambus/client/parts';
import { offsetsTopicName } from '@streambus/kafka';
import { metadataFeature, safeguardsFromLevel, type Topic } from '@streambus/metadata';
import { delay, withDeadline } from '@streambus/runtime';
import { adoptRules } from '../acls/existing-rules.ts';
import { findDeleted } from '../comparison/find-deleted.ts';
import { findLeftOut } from '../comparison/find-left-out.ts';
import { type Difference, difference, findMissing } from '../comparison/find-missing.ts';
import { readSource, type SourceState } from '../comparison/read-source.ts';
import { type MirrorDefinition, readDefinition } from '../definition/mirror-definition.ts';
import { createTopicFilter } from '../definition/name-patterns.ts';
import { withSecrets } from '../definition/secret-files.ts';
import { adoptKinds, compareKinds, readKinds, type SourceKinds } from '../kinds/item-copier.ts';
import { copyTopicState, notCompared } from '../kinds/topic-state.ts';
import type { MirrorDependencies, MirrorReport } from '../ports/dependencies.ts';
import { findFailedBack, findSurplus } from '../returning/find-surplus.ts';
import { shareRestorePoints } from '../returning/restore-points.ts';
import { coordinatorsIn } from '../returning/return-topics.ts';
import { openSource } from '../source/open-link.ts';
import type { SourceCluster } from '../source/source-cluster.ts';
import { hasUnservedGroups } from '../source/source-groups.ts';
import { topicMarks } from '../topics/topic-marks.ts';
import { nameOf, type PartitionReports } from './partition-reports.ts';

export interface ComparisonDependencies extends MirrorDependencies {
  readonly reports: PartitionReports;
  topicsOf(mirror: string): readonly Topic[];
}

/** The result of comparing both clusters. */
export interface Verdict extends MirrorReport {
  /** Empty only if this cluster is known to have everything. */
  readonly missing: readonly Difference[];
  /** The topics have all records that the source had at this Unix time; -1 if there is no such time, or it is unknown. */
  readonly completeUntilMs: number;
}

/** A snapshot of the source cluster, or the error from reading it. */
type Reading =
  | (SourceState & { readonly deleted: readonly Difference[]; readonly beganMs: number; readonly kinds: SourceKinds })
  | ClientError;

const pollIntervalMs = 250;
/** A pass over schedules and delayed records fails when a queue or the controller moves. */
const maxPasses = 3;

interface ComparisonOptions {
  /** Of topics; none for the whole mirror. */
  readonly patterns?: readonly string[];
  /** Limits each step that needs the source. Without it, the timeouts of all its requests can add up to minutes. */
  readonly stepTimeoutMs?: number | undefined;
}

/**
 * Compares a mirror, or some of its topics, with the source cluster. It has its own connection, so a paused mirror can
 * be compared too.
 */
export class Comparison implements Disposable {
  readonly #dependencies: ComparisonDependencies;
  readonly #mirror: MirrorDefinition;
  readonly #isWhole: boolean;
  readonly #isSelected: (topic: string) => boolean;
  readonly #stepTimeoutMs: number | undefined;
  #source: SourceCluster | undefined;
  /** After one failure that is not temporary, a stop in a disaster does not wait for the source again. */
  #failure: ClientError | undefined;

  constructor(
    dependencies: ComparisonDependencies,
    mirror: MirrorDefinition,
    { patterns = [], stepTimeoutMs }: ComparisonOptions = {},
  ) {
    this.#stepTimeoutMs = stepTimeoutMs;
    this.#dependencies = dependencies;
    this.#mirror = mirror;
    this.#isWhole = patterns.length === 0;
    this.#isSelected = this.#isWhole ? () => true : createTopicFilter(patterns.join(','));
  }

  /** The selected topics that the mirror has now. */
  get topics(): readonly Topic[] {
    return this.#dependencies.topicsOf(this.#mirror.name).filter(({ name }) => this.#isSelected(name));
  }

  /**
   * Whether this cluster has what the source had when the call began. Producers may be running.
   *
   * @param isThorough - whether the remote storage and the source's group coordinators are checked too
   * @param catchUpMs - how long to wait for what is on its way, as the latest records of a busy source always are
   */
  async status(isThorough: boolean, catchUpMs = 0): Promise<Verdict> {
    const { clock } = this.#dependencies;
    const reading = await this.#read();
    for (const untilMs = clock.monotonicMs() + catchUpMs; clock.monotonicMs() < untilMs;) {
      const { missing, partitions } = this.#verdict(reading, await this.#report(false), [], {
        isOlderThanSource: false,
      });
      const isStuck = reading instanceof ClientError || partitions.some(({ problem }) => problem !== '');
      if (isStuck || this.#mirror.state === 'paused' || !missing.some(({ isTemporary }) => isTemporary)) break;
      await delay(clock, pollIntervalMs);
    }
    // Groups get no offsets beyond the copied records, so records that are copied after them must not count.
    const report = await this.#report(isThorough);
    const uncopied = await Promise.all([
      this.#copyGroups(reading, isThorough),
      isThorough ? this.#copyDelays(reading) : [],
    ]);
    return this.#verdict(reading, report, uncopied.flat(), { isOlderThanSource: false });
  }

  /**
   * Whether this cluster has what the source has now, which fails while producers are running.
   *
   * @param drained - the final state of the partitions; default: the current one
   */
  async final(drained?: MirrorReport): Promise<Verdict> {
    const report = drained ?? (await this.#report(true));
    const reading = await this.#read();
    const uncopied = await Promise.all([this.#copyGroups(reading, true), this.#copyDelays(reading)]);
    return this.#verdict(reading, report, uncopied.flat(), { isOlderThanSource: true });
  }

  /** What a new mirror will not copy, with a remedy. */
  async omissions(): Promise<readonly Difference[]> {
    const nothing = { problem: '', partitions: [] };
    const { missing } = this.#verdict(await this.#read(), nothing, [], { isOlderThanSource: false });
    return missing.filter(({ remedy, isTemporary }) => remedy !== '' && !isTemporary);
  }

  /** See {@link findLeftOut}. Call it after a comparison. */
  async leftOut(): Promise<readonly string[]> {
    const { state } = this.#dependencies.store;
    const found = await this.#step(() => findLeftOut(this.#mirror, this.#source, state));
    return found instanceof ClientError ? findLeftOut(this.#mirror, undefined, state) : found;
  }

  /** What a failback leaves here although the source cluster lacks it. Call it after a comparison. */
  async surplus(): Promise<readonly string[]> {
    const [source, mirror, dependencies] = [this.#source, this.#mirror, this.#dependencies];
    if (source === undefined) return [];
    const found = await this.#step(async () => {
      const failedBack = await findFailedBack(source, mirror, dependencies);
      if (failedBack.length === 0) return [];
      return [
        ...(await findSurplus(source, mirror, failedBack, dependencies)),
        (await adoptRules(mirror, source, dependencies)).warning,
        ...(await adoptKinds(dependencies, mirror, source)).advice,
      ];
    });
    // The verdict names a source that cannot be read.
    return found instanceof ClientError ? [] : found.filter(Boolean);
  }

  /** Lets the controller copy new topics, settings and ACLs without waiting for its next turn. */
  async refresh(): Promise<void> {
    const { reports, store } = this.#dependencies;
    const reached = await this.#step(async () => (await this.#open()).refresh());
    if (!(reached instanceof ClientError)) await this.#step(() => reports.ask('refresh', this.#mirror.name));
    await store.read({ barrier: true });
  }

  /** A stop must not wait for the mirror's next turn to do this. Call it after a comparison. */
  async shareRestorePoints(): Promise<void> {
    const source = this.#source;
    if (source === undefined) return;
    await this.#step(() => shareRestorePoints(this.#dependencies, source, this.topics, () => this.#report(false)));
  }

  [Symbol.dispose](): void {
    this.#source?.close();
  }

  #report(checkRemote: boolean): Promise<MirrorReport> {
    return this.#dependencies.reports.ask('report', this.#mirror.name, this.#names, { checkRemote });
  }

  get #names(): readonly string[] {
    return this.#isWhole ? [] : this.topics.map(({ name }) => name);
  }

  async #open(): Promise<SourceCluster> {
    this.#source ??= openSource(await withSecrets(this.#mirror, this.#dependencies), this.#dependencies);
    return this.#source;
  }

  #read(): Promise<Reading> {
    const { name, topics } = this.#mirror;
    const { store } = this.#dependencies;
    const isNamed = createTopicFilter(topics);
    const isWanted = (topic: string): boolean =>
      this.#isSelected(topic) &&
      (isNamed(topic) || store.state.topics.get(topic)?.configs.get(topicMarks.name) === name);
    return this.#step(async () => {
      const source = await this.#open();
      const beganMs = Math.floor(this.#dependencies.clock.wallTimeMs());
      const state = await readSource(source, this.#mirror, isWanted);
      const [kinds, deleted] = await Promise.all([
        readKinds(this.#mirror, source, store.state),
        findDeleted(source, state, this.topics, this.#dependencies),
      ]);
      return { ...state, beganMs, kinds, deleted };
    });
  }

  /** Runs work that needs the source cluster. @returns its result, or why there is none */
  async #step<Result>(work: () => Promise<Result>): Promise<Result | ClientError> {
    if (this.#failure !== undefined) return this.#failure;
    const timeoutMs = this.#stepTimeoutMs;
    try {
      if (timeoutMs === undefined) return await work();
      const timeoutError = () => new ClientError('CLIENT_TIMEOUT', `the comparison timed out after ${timeoutMs} ms`);
      return await withDeadline(work(), { clock: this.#dependencies.clock, timeoutMs, timeoutError });
    } catch (thrown) {
      if (!(thrown instanceof ClientError)) throw thrown;
      if (!isTemporary(thrown)) this.#failure = thrown;
      return thrown;
    }
  }

  async #copyDelays(reading: Reading): Promise<readonly Difference[]> {
    const source = this.#source;
    if (reading instanceof ClientError || !reading.copiesDelays || source === undefined) return [];
    for (let pass = 1; this.#mirror.state !== 'paused'; pass++) {
      const result = await this.#step(
        async () =>
          (await this.#dependencies.reports.copyStateOnController(this.#mirror.name, this.topics)) ??
          copyTopicState(this.#dependencies, this.#mirror, source, this.topics),
      );
      if (result instanceof ClientError) return [notCompared(result.message)];
      if (pass === maxPasses || !result.some(({ topic, isTemporary }) => isTemporary && topic === '')) return result;
      await delay(this.#dependencies.clock, pollIntervalMs);
    }
    return [];
  }

  /** Each coordinator copies its groups now, and names those that it cannot. */
  async #copyGroups(reading: Reading, isThorough: boolean): Promise<readonly Difference[]> {
    const { groups, state } = this.#mirror;
    if (groups === '' || state === 'paused' || reading instanceof ClientError) return [];
    const result = await this.#step(() => this.#commitGroups(isThorough));
    const reason = result instanceof ClientError ? result.message : result;
    return reason === '' ? [] : [difference('groups', `groups are not copied: ${reason}`, { isTemporary: true })];
  }

  /** @returns why some groups are not copied; empty if all are */
  async #commitGroups(isThorough: boolean): Promise<string> {
    const { reports, store } = this.#dependencies;
    const coordinators = coordinatorsIn(store);
    // A broker that does not know yet that it is a coordinator would omit its groups without an error.
    const lagging = isThorough ? (await reports.ask('follow', this.#mirror.name)).problem : '';
    if (lagging !== '') return lagging;
    const { problem } = await reports.ask('commit', this.#mirror.name, this.#names);
    const isCovered =
      coordinators === coordinatorsIn(store) &&
      store.state.topics.get(offsetsTopicName)?.partitions.every(({ leader }) => leader !== undefined);
    // Earlier versions neither copy share groups nor report failures.
    const older = [...store.state.brokers.values()].find(
      ({ supportedFeatures }) =>
        !supportedFeatures.some((one) => one.name === metadataFeature && one.maxLevel >= safeguardsFromLevel),
    );
    if (problem !== '') return problem;
    if (older !== undefined) return `broker ${older.brokerId} must be upgraded to verify them`;
    if (!isCovered) return 'a group coordinator of this cluster is not available';
    return isThorough ? this.#describeUnserved() : '';
  }

  async #describeUnserved(): Promise<string> {
    const source = this.#source;
    return source !== undefined && (await hasUnservedGroups(source.link, this.#mirror.groups, source.coordinators))
      ? `a broker of the source cluster has not loaded its partition of ${offsetsTopicName}; if that persists, see its log`
      : '';
  }

  #verdict(
    reading: Reading,
    report: MirrorReport,
    uncopied: readonly Difference[],
    { isOlderThanSource }: { readonly isOlderThanSource: boolean },
  ): Verdict {
    const { store } = this.#dependencies;
    const { name, from, state } = this.#mirror;
    const source = reading instanceof ClientError ? undefined : reading;
    const missing: Difference[] = [];
    if (reading instanceof ClientError) {
      const text = `the source cluster ${from} cannot be compared: ${reading.message}`;
      missing.push(difference('source', text, { isTemporary: isTemporary(reading) }));
    }
    const definition = readDefinition(name, store.state.resourceConfigs.mirror.get(name) ?? this.#mirror.settings);
    // The mirror may have been paused or resumed during the comparison.
    if (state === 'paused' || definition.state === 'paused') missing.push(difference('paused', 'the mirror is paused'));
    const found = findMissing(source, {
      ...this.#dependencies,
      definition,
      metadata: store.state,
      topics: this.topics,
      partitions: new Map(report.partitions.map((partition) => [nameOf(partition), partition])),
      isOlderThanSource,
      isPartial: !this.#isWhole,
    });
    // A partition without a leader is listed only once.
    const listed = new Set(found.map(nameOf));
    const deleted = source?.deleted.filter((one) => !one.isTemporary || !listed.has(nameOf(one))) ?? [];
    const partitions = report.partitions.map((one) => {
      const ends = [source?.endOffsets, source?.logEndOffsets].map((offsets) => offsets?.get(nameOf(one)) ?? -1);
      const sourceEndOffset = Math.max(one.sourceEndOffset, ...ends);
      if (one.state !== 'complete') return { ...one, sourceEndOffset };
      // A leader knows only what the source had at its last response.
      const state = source === undefined ? 'unknown' : one.endOffset < sourceEndOffset ? 'copying' : one.state;
      return { ...one, sourceEndOffset, state };
    });
    missing.push(...found, ...deleted, ...uncopied, ...(source ? compareKinds(this.#dependencies, name, source) : []));
    const completeUntilMs = completeUntil(missing, partitions, source?.beganMs);
    return { problem: report.problem, partitions, missing, completeUntilMs };
  }
}

/** See {@link Verdict.completeUntilMs}. @param beganMs - when the source was read; undefined if that failed */
function completeUntil(
  missing: readonly Difference[],
  partitions: MirrorReport['partitions'],
  beganMs: number | undefined,
): number {
  const hasHole = ({ kind, isTemporary }: Difference): boolean =>
    kind === 'topic' || kind === 'partition' || (kind === 'records' && !isTemporary);
  if (missing.some(hasHole)) return -1;
  const isUncompared = missing.some(({ kind }) => kind === 'source' || kind === 'paused');
  const behind = new Set(missing.filter(({ kind }) => kind === 'records').map(nameOf));
  const times = partitions.filter((one) => isUncompared || behind.has(nameOf(one))).map((one) => one.completeUntilMs);
  return times.reduce((earliest, timeMs) => Math.min(earliest, timeMs), beganMs ?? times[0] ?? -1);
}

/** The source cluster responds, with an error such as COORDINATOR_LOAD_IN_PROGRESS. */
function isTemporary({ retriable, kafkaError }: ClientError): boolean {
  return retriable && kafkaError !== undefined;
}
