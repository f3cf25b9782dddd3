import {
  checkRemoteOption,
  type MirrorAction,
  type manageMirrors,
  mirrorActions,
  readMirrorSettings,
  writeMirrorSettings,
} from '@streambus/broker-api';
import { batchBaseOffset, errorCode, type RequestOf } from '@streambus/kafka';
import { copiedOffsetsOf, isBeforeTruncation, type Topic } from '@streambus/metadata';
import { type Partition, PartitionError } from '@streambus/replication';
import type { Difference } from '../comparison/find-missing.ts';
import { describeUncopied } from '../copying/describe-uncopied.ts';
import { divergedProblem } from '../copying/divergence-check.ts';
import { PartitionNotes } from '../copying/partition-notes.ts';
import { readDefinition } from '../definition/mirror-definition.ts';
import { notCompared, releaseTopicState } from '../kinds/topic-state.ts';
import { copyAgainAdvice } from '../ports/advice.ts';
import type { DescribedPartition, MirrorDependencies, MirrorReport } from '../ports/dependencies.ts';
import { discountMarkers } from '../returning/only-markers.ts';
import type { RunningMirror } from '../running/running-mirror.ts';
import { isStopping } from '../topics/topic-marks.ts';
import { callBroker } from './call-broker.ts';
import { finishPartition, isAcknowledged, lossesOf } from './end-partition.ts';
import { fitResponse, type MirrorResponse } from './fit-response.ts';
import { RemoteCheck } from './remote-check.ts';

export type MirrorRequest = RequestOf<typeof manageMirrors>;

/** How long a report waits for followers. After that it lists the records that they still lack. */
const replicatedWithinMs = 3000;
const reportWithinMs = 8000;
/** The timeout for work that needs round trips to the source cluster, the controller or followers. */
const workWithinMs = 60_000;
/** These act on the latest metadata: a leader that has not seen the stop would continue to copy. */
const needLatest: readonly (MirrorAction | undefined)[] = [
  'follow',
  'refresh',
  'return',
  'drain',
  'finish',
  'copyState',
];
const nothing: MirrorReport = { problem: '', partitions: [] };

/** The offsets of the control batches that a stop has appended: from and to, by `topic-partition`. */
export type AppendedRanges = ReadonlyMap<string, readonly [number, number]>;

export interface ReportOptions {
  /** For `advance`. */
  readonly appended?: AppendedRanges;
  /** For `finish`, if records may be missing. Brokers of earlier versions skip schema ids only then. */
  readonly acceptLoss?: boolean;
  /** Whether records that the remote storage does not confirm are a problem of their partition. */
  readonly checkRemote?: boolean;
}

export interface PartitionReportsDependencies
  extends Pick<
    MirrorDependencies,
    'nodeId' | 'clock' | 'random' | 'store' | 'topicStates' | 'peers' | 'leading' | 'groups' | 'controllerId'
  > {
  find(mirror: string): RunningMirror | undefined;
  /** Why this broker does not run a mirror although it should; empty otherwise. */
  problemOf(mirror: string): string;
  topicsOf(mirror: string): readonly Topic[];
  /** Resolves when this broker has applied the latest metadata. @throws MetadataError */
  follow(): Promise<void>;
}

/** Collects reports from all brokers on the partitions that they lead, and serves this broker's report. */
export class PartitionReports {
  readonly #dependencies: PartitionReportsDependencies;
  readonly #remote: RemoteCheck;

  constructor(dependencies: PartitionReportsDependencies) {
    this.#dependencies = dependencies;
    this.#remote = new RemoteCheck(dependencies.clock);
  }

  /**
   * Runs an action for a mirror on every broker, and returns their reports. A broker that does not respond in time is
   * omitted.
   *
   * @param topics - undefined for all
   */
  async ask(
    action: MirrorAction,
    name: string,
    topics: readonly string[] = [],
    { appended = new Map(), acceptLoss = false, checkRemote = false }: ReportOptions = {},
  ): Promise<MirrorReport> {
    const { store, nodeId } = this.#dependencies;
    const settings = writeMirrorSettings(Array.from(appended, ([partition, range]) => [partition, range.join()]));
    if (checkRemote) settings.push({ key: checkRemoteOption, value: 'true' });
    const request = { action: mirrorActions.indexOf(action), name, settings, topics: [...topics], acceptLoss };
    const brokers = [...store.state.brokers.values()].filter(({ status }) => status !== 'fenced');
    const responses = await Promise.all(
      brokers.map(({ brokerId }) =>
        brokerId === nodeId ? this.#report(request) : this.#requestReport(brokerId, request),
      ),
    );
    return {
      problem: responses.map(({ problem }) => problem).find((problem) => problem !== '') ?? '',
      partitions: responses.flatMap(({ partitions }) => partitions),
    };
  }

  /**
   * Lets the controller copy the schedules and delayed records of topics now. It follows them anyway, so its pass is
   * short, and runs beside no other.
   *
   * @returns what is not copied; undefined if the caller has to make the pass
   */
  async copyStateOnController(name: string, topics: readonly Topic[]): Promise<readonly Difference[] | undefined> {
    const controller = this.#dependencies.controllerId();
    if (controller === undefined || controller === this.#dependencies.nodeId || topics.length === 0) return undefined;
    const action = mirrorActions.indexOf('copyState');
    const request = { action, name, settings: [], topics: topics.map((topic) => topic.name), acceptLoss: false };
    const response = await callBroker(this.#dependencies, controller, request, workWithinMs);
    if (response === undefined)
      return [notCompared(`broker ${controller} is still comparing them, or does not respond`)];
    // An earlier version responds with a report.
    const [lasting, temporary] = response.mirrors.map(({ missing }) => missing);
    if (!lasting || !temporary) return undefined;
    return [
      ...lasting.map((one) => ({ ...one, isTemporary: false })),
      ...temporary.map((one) => ({ ...one, isTemporary: true })),
    ];
  }

  /** Handles the request of another broker. A second entry in the response lists the compared partitions, or the temporary differences. */
  async respond(request: MirrorRequest): Promise<MirrorResponse> {
    const { problem, partitions } = await this.#report(request);
    const { store } = this.#dependencies;
    const { name, from, topics, groups, state } = readDefinition(
      request.name,
      store.state.resourceConfigs.mirror.get(request.name) ?? new Map(),
    );
    const mirror = { name, from, topics, groups, state, problem, partitions: [...partitions] };
    const isCopy = mirrorActions[request.action] === 'copyState';
    const uncopied = isCopy ? await this.#dependencies.find(name)?.copyState(request.topics) : undefined;
    if (uncopied !== undefined) {
      const missing = (isTemporary: boolean) => uncopied.filter((one) => one.isTemporary === isTemporary);
      const mirrors = [false, true].map((isTemporary) => ({ ...mirror, missing: missing(isTemporary) }));
      return fitResponse({ errorCode: errorCode('NONE'), mirrors });
    }
    const compared = { ...mirror, partitions: partitions.filter(({ isCompared }) => isCompared) };
    return fitResponse({ errorCode: errorCode('NONE'), mirrors: [mirror, compared] });
  }

  async #requestReport(broker: number, request: MirrorRequest): Promise<MirrorReport> {
    const timeoutMs = mirrorActions[request.action] === 'report' ? reportWithinMs : workWithinMs;
    const response = await callBroker(this.#dependencies, broker, request, timeoutMs);
    // Its partitions are missing in the result, and may have other leaders soon.
    if (response === undefined) return { problem: `broker ${broker} does not respond`, partitions: [] };
    const [mirror, compared] = response.mirrors;
    if (mirror === undefined) return { problem: `broker ${broker} responds without the mirror`, partitions: [] };
    // An earlier version sends no such list. It reports the end offset of the source only after a comparison.
    const listed = compared?.partitions ?? mirror.partitions.filter((one) => one.sourceEndOffset >= 0 && !one.problem);
    const names = new Set(listed.map(nameOf));
    const partitions = mirror.partitions.map((one) => ({ ...one, isCompared: names.has(nameOf(one)) }));
    return { problem: mirror.problem, partitions };
  }

  async #report(request: MirrorRequest): Promise<MirrorReport> {
    const { find, follow, problemOf, topicsOf, nodeId, leading } = this.#dependencies;
    const action = mirrorActions[request.action];
    if (needLatest.includes(action)) await follow();
    const mirror = find(request.name);
    if (action === 'follow' || action === 'copyState') return nothing;
    if (action === 'advance') return this.#advance(request);
    if (action === 'refresh') {
      await mirror?.refresh();
      return nothing;
    }
    // Otherwise its groups would be omitted silently.
    if (mirror === undefined && (action === 'commit' || action === 'return'))
      return { problem: `broker ${nodeId} does not run the mirror`, partitions: [] };
    if (action === 'commit') return { problem: (await mirror?.commit(request.topics)) ?? '', partitions: [] };
    const names = new Set(request.topics);
    const topics = topicsOf(request.name).filter(({ name }) => names.size === 0 || names.has(name));
    const problem = (action === 'return' ? await mirror?.setBack(topics) : mirror?.problem) ?? problemOf(request.name);
    const led = topics.flatMap((topic) =>
      topic.partitions.flatMap(({ leader }, index) => {
        const partition = leader === nodeId ? leading(topic.name, index) : undefined;
        return partition === undefined ? [] : [{ topic, partition }];
      }),
    );
    const checkRemote = readMirrorSettings(request.settings).get(checkRemoteOption) === 'true';
    const described = await Promise.all(
      led.map(async ({ topic, partition }) => {
        if (!(await this.#work(request, mirror, topic, partition))) return [];
        const isCompared = (await mirror?.isCompared(partition)) ?? false;
        const one = await this.#describe(mirror, topic, partition, checkRemote);
        const checked = await checkTruncationPoint(one, topic, partition);
        if (action !== 'return')
          return { ...(mirror?.keys.explain(checked ?? one, partition) ?? checked ?? one), isCompared };
        if (checked === undefined || mirror === undefined) return [];
        const returned = await mirror.keys.check(checked, topic, partition);
        return { ...(await discountMarkers(returned, topic, partition)), isCompared };
      }),
    );
    return { problem, partitions: described.flat() };
  }

  /**
   * The action of a request on each partition. A paused mirror does not run, but can still be stopped.
   * @returns whether it is done
   */
  async #work(
    request: MirrorRequest,
    mirror: RunningMirror | undefined,
    topic: Topic,
    partition: Partition,
  ): Promise<boolean> {
    const action = mirrorActions[request.action];
    if (action === 'return') return mirror?.hasReturned(topic, partition.partition) ?? false;
    if (action !== 'drain' && action !== 'finish') {
      const { highWatermark, logEndOffset } = partition;
      // Only replicated records count as copied.
      if (highWatermark < logEndOffset) await isAcknowledged(partition, logEndOffset, replicatedWithinMs);
      return true;
    }
    if (!isStopping(topic.configs)) return false;
    mirror?.halt(partition);
    if (action === 'drain') return isAcknowledged(partition, partition.logEndOffset);
    return (
      (await finishPartition(this.#dependencies.store, partition)) &&
      releaseTopicState(this.#dependencies, topic, partition)
    );
  }

  async #describe(
    mirror: RunningMirror | undefined,
    topic: Topic,
    partition: Partition,
    checkRemote: boolean,
  ): Promise<DescribedPartition> {
    const described = mirror?.describe(topic, partition) ?? describeUncopied(topic, partition);
    const problems = [described.problem, ...lossesOf(this.#dependencies.store, partition)];
    // A running copy reports this itself.
    if (described.state === 'paused' && new PartitionNotes(this.#dependencies.store, partition).isDiverged)
      problems.push(`${divergedProblem} that were copied, and may have others at their offsets`);
    if (checkRemote) problems.push(await this.#remote.problemOf(partition));
    return { ...described, problem: problems.filter((problem) => problem !== '').join('; ') };
  }

  /**
   * Moves groups that have read all copied records to the end, because the control batches of a stop would count as
   * lag. An interrupted failback can leave groups beyond the end, where they would skip new records.
   */
  async #advance({ topics, settings }: MirrorRequest): Promise<MirrorReport> {
    const ranges = readMirrorSettings(settings);
    await this.#dependencies.groups.move(new Set(topics), (topic, partition, offset) => {
      const [from = Number.POSITIVE_INFINITY, to = offset] =
        ranges.get(`${topic}-${partition}`)?.split(',').map(Number) ?? [];
      return offset >= from ? to : offset;
    });
    return nothing;
  }
}

export const nameOf = ({ topic, partition }: Pick<DescribedPartition, 'topic' | 'partition'>): string =>
  `${topic}-${partition}`;

/**
 * Fails a partition whose failback would truncate it inside a batch. Mirrors copy whole batches, so this log was
 * rewritten since, for example after a restore. The truncation would replace the batch with an empty one, and the
 * comparison of the last batch could no longer notice that the logs differ.
 *
 * @returns undefined until the high watermark has reached the truncation point
 */
async function checkTruncationPoint(
  described: DescribedPartition,
  { name, configs }: Topic,
  partition: Partition,
): Promise<DescribedPartition | undefined> {
  if (described.state !== 'returning' || !isBeforeTruncation(configs)) return described;
  const { partition: index, logStartOffset, highWatermark, logEndOffset } = partition;
  const offset = copiedOffsetsOf(configs)?.ends[index] ?? logEndOffset;
  // The high watermark is never inside a batch.
  if (offset < logStartOffset || offset >= logEndOffset || offset === highWatermark) return described;
  if (offset > highWatermark) return undefined;
  const fail = (problem: string): DescribedPartition => ({
    ...described,
    state: 'failed',
    problem: `${name} ${problem}; ${copyAgainAdvice(name)}`,
  });
  try {
    const [batch] = (await partition.read({ fromOffset: offset, maxBytes: 1, minOneBatch: true })).chunks;
    if (batch === undefined) return undefined;
    const firstOffset = batchBaseOffset(batch);
    if (firstOffset >= offset) return described;
    return fail(
      `has other records than the source cluster, in partition ${index} from offset ${firstOffset} or earlier`,
    );
  } catch (thrown) {
    if (!(thrown instanceof PartitionError)) throw thrown;
    return fail(`cannot be read in partition ${index} at offset ${offset}: ${thrown.message}`);
  }
}
