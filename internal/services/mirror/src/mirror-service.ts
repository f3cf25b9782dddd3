import type { PeerHandler } from '@streambus/broker-api';
import { manageMirrors, mirrorActions } from '@streambus/broker-api';
import { ClientError } from '@streambus/client/parts';
import type { MetadataDelta, MetadataState, Topic } from '@streambus/metadata';
import { reportIfProgrammingError, SerialQueue, type Timer } from '@streambus/runtime';
import { CatchUpLimit } from './copying/catch-up-limit.ts';
import { isSameWork, type MirrorDefinition, mirrorSettings, mirrorsIn } from './definition/mirror-definition.ts';
import { withSecrets } from './definition/secret-files.ts';
import type { MirrorDependencies, MirrorSample } from './ports/dependencies.ts';
import { MirrorLocks } from './requests/legacy-locks.ts';
import { MirrorRequests } from './requests/mirror-requests.ts';
import { PartitionReports } from './requests/partition-reports.ts';
import { RunningMirror } from './running/running-mirror.ts';
import { topicMarks } from './topics/topic-marks.ts';

/** A change of the metadata can concern many topics, and a new leader takes a moment to be ready. */
const updateAfterMs = 50;
const secretsIntervalMs = 5000;

/** Runs this broker's share of the cluster's mirrors, following the metadata. */
export class MirrorService {
  readonly requests: MirrorRequests;
  readonly #dependencies: MirrorDependencies;
  /** For each mirror that does not run here, the monotonic time from which its lag counts. */
  #haltedSinceMs = new Map<string, number>();
  readonly #reports: PartitionReports;
  readonly #locks: MirrorLocks;
  readonly #mirrors = new Map<string, RunningMirror>();
  /** Names of the topics that belong to a mirror. */
  readonly #topics = new Set<string>();
  readonly #unsubscribe: () => void;
  readonly #throttle: CatchUpLimit;
  readonly #updates = new SerialQueue();
  /** Why the secrets of mirrors cannot be used, by mirror. */
  #problems: ReadonlyMap<string, string> = new Map();
  #timer: Timer | undefined;
  #secretsTimer: Timer | undefined;
  #isStopped = false;

  constructor(dependencies: MirrorDependencies) {
    this.#dependencies = dependencies;
    const { throttledRate, clock } = dependencies;
    this.#throttle = new CatchUpLimit(throttledRate(), clock.monotonicMs());
    this.#reports = new PartitionReports({
      ...dependencies,
      find: (name) => this.#mirrors.get(name),
      problemOf: (name) => this.#problems.get(name) ?? '',
      topicsOf: (name) => this.topicsOf(name),
      follow: () => this.#updateNow(),
    });
    this.#locks = new MirrorLocks(dependencies);
    this.requests = new MirrorRequests({
      ...dependencies,
      reports: this.#reports,
      locks: this.#locks,
      topicsOf: (name) => this.topicsOf(name),
    });
    this.#unsubscribe = dependencies.store.subscribe((delta, state) => this.#follow(delta, state));
  }

  /** Handles the requests of other brokers. */
  get peerHandler(): PeerHandler<typeof manageMirrors> {
    return {
      api: manageMirrors,
      handle: async (_from, request) =>
        mirrorActions[request.action] === 'locked' ? this.#locks.respond(request) : this.#reports.respond(request),
    };
  }

  /** Metrics of all mirrors, including those that are paused or cannot start. */
  get samples(): readonly MirrorSample[] {
    const { nodeId, clock } = this.#dependencies;
    const halted = Array.from(this.#haltedSinceMs, ([mirror, sinceMs]) => {
      const led = this.topicsOf(mirror).flatMap(({ partitions }) =>
        partitions.filter(({ leader }) => leader === nodeId),
      );
      const failedPartitions = this.#problems.has(mirror) ? led.length : 0;
      if (led.length === 0) return { mirror, lagRecords: 0, lagMs: 0, failedPartitions, copiedBytes: 0 };
      return { mirror, lagRecords: undefined, lagMs: clock.monotonicMs() - sinceMs, failedPartitions, copiedBytes: 0 };
    });
    return [...Array.from(this.#mirrors.values(), (mirror) => mirror.sample), ...halted];
  }

  topicsOf(mirror: string): readonly Topic[] {
    const { topics } = this.#dependencies.store.state;
    return Array.from(this.#topics, (name) => topics.get(name)).filter(
      (topic) => topic?.configs.get(topicMarks.name) === mirror,
    ) as Topic[];
  }

  stop(): void {
    this.#isStopped = true;
    this.#unsubscribe();
    this.#timer?.cancel();
    this.#secretsTimer?.cancel();
    for (const mirror of this.#mirrors.values()) mirror.close();
    this.#mirrors.clear();
  }

  #follow(delta: MetadataDelta, { topics }: MetadataState): void {
    const { clock, nodeId, throttledRate } = this.#dependencies;
    if (delta.clusterConfigsChanged || delta.brokersChanged.includes(nodeId))
      this.#throttle.change(throttledRate(), clock.monotonicMs());
    const before = this.#topics.size;
    const changed = [...delta.topicsDeleted, ...delta.topicsCreated].map(({ name }) => name);
    for (const name of [...changed, ...delta.topicsConfigured]) {
      if (topics.get(name)?.configs.get(topicMarks.name)) this.#topics.add(name);
      else this.#topics.delete(name);
    }
    const concerns = delta.partitions.some(({ name }) => this.#topics.has(name));
    const isConfigured = delta.topicsConfigured.some((name) => this.#topics.has(name));
    if (concerns || isConfigured || before !== this.#topics.size || delta.resourceConfigsChanged) this.#updateLater();
  }

  #updateLater(): void {
    if (this.#isStopped) return;
    this.#timer ??= this.#dependencies.clock.setTimer(updateAfterMs, () => {
      this.#timer = undefined;
      void this.#update();
    });
  }

  async #updateNow(): Promise<void> {
    await this.#dependencies.store.read({ barrier: true });
    await this.#update();
  }

  /** Reads the secrets again. A mirror restarts if they have changed, and does not run while they cannot be used. */
  #update(): Promise<void> {
    const { store, clock, logger } = this.#dependencies;
    return this.#updates.run(async () => {
      const active = mirrorsIn(store.state).filter(({ state }) => state !== 'paused');
      const wanted: MirrorDefinition[] = [];
      const problems = new Map<string, string>();
      for (const definition of active) {
        const { name } = definition;
        try {
          wanted.push(await withSecrets(definition, this.#dependencies));
        } catch (thrown) {
          if (!(thrown instanceof ClientError)) throw thrown;
          problems.set(name, thrown.message);
          if (!this.#problems.has(name))
            logger.warn({ err: thrown, mirror: name }, 'the source cluster cannot be read; retrying');
        }
      }
      if (this.#isStopped) return;
      this.#problems = problems;
      this.#run(wanted);
      this.#secretsTimer?.cancel();
      if (active.some(({ settings }) => settings.has(mirrorSettings.secrets)))
        this.#secretsTimer = clock.setTimer(secretsIntervalMs, () => this.#updateLater());
    });
  }

  #run(wanted: readonly MirrorDefinition[]): void {
    const definitions = new Map(wanted.map((definition) => [definition.name, definition]));
    const { clock, store } = this.#dependencies;
    const nowMs = clock.monotonicMs();
    const sinceMs = new Map(this.#haltedSinceMs);
    for (const [name, mirror] of this.#mirrors) {
      const definition = definitions.get(name);
      if (definition !== undefined && isSameWork(definition, mirror.definition)) continue;
      sinceMs.set(name, nowMs - mirror.sample.lagMs);
      mirror.close();
      this.#mirrors.delete(name);
    }
    let isMissing = false;
    for (const definition of wanted) {
      const running = this.#mirrors.get(definition.name) ?? this.#start(definition);
      const isLate = running?.update(this.topicsOf(definition.name), definition.state) ?? false;
      isMissing ||= isLate;
    }
    const halted = [...store.state.resourceConfigs.mirror.keys()].filter((name) => !this.#mirrors.has(name));
    this.#haltedSinceMs = new Map(halted.map((name) => [name, sinceMs.get(name) ?? nowMs]));
    if (isMissing) this.#updateLater();
  }

  #start(definition: MirrorDefinition): RunningMirror | undefined {
    const { name } = definition;
    const { logger } = this.#dependencies;
    try {
      const mirror = new RunningMirror(definition, {
        ...this.#dependencies,
        ask: (topics) => this.#reports.ask('return', name, topics),
        report: (topics) => this.#reports.ask('report', name, topics),
        topics: () => this.topicsOf(name),
        throttle: this.#throttle,
      });
      this.#mirrors.set(name, mirror);
      return mirror;
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      logger.error({ err: thrown, mirror: name }, 'the mirror has invalid settings');
      return undefined;
    }
  }
}
