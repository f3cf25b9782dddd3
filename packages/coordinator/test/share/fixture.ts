import {
  createGroupCoordinator,
  defaultGroupSettings,
  type GroupCoordinator,
  type GroupCoordinatorOptions,
  type GroupSettings,
  type ShareGroupHeartbeatRequest,
  type ShareGroupHeartbeatResponse,
  type ShareStateStore,
} from '@streambus/coordinator';
import {
  createMemoryOffsetsLog,
  createMemoryShareStateStore,
  type MemoryOffsetsLog,
} from '@streambus/coordinator/testing';
import { createManualClock, createRecordingLogger, createSeededRandom } from '@streambus/runtime/testing';
import { TestTopics } from '../managed-fixture.ts';

/** Replaces dependencies of a {@link ShareFixture}. */
interface Given {
  readonly options?: GroupCoordinatorOptions;
  readonly store?: ShareStateStore;
  readonly log?: MemoryOffsetsLog;
}

/** Share groups of one coordinator on a manual clock. */
export class ShareFixture {
  readonly clock = createManualClock();
  readonly logger = createRecordingLogger();
  readonly topics = new TestTopics();
  readonly store: ShareStateStore;
  readonly log: MemoryOffsetsLog;
  settings: GroupSettings = defaultGroupSettings;
  coordinator: GroupCoordinator;
  readonly #options: GroupCoordinatorOptions;

  constructor({ options = {}, store = createMemoryShareStateStore(), log = createMemoryOffsetsLog() }: Given = {}) {
    this.#options = { partitionCount: 1, ...options };
    this.store = store;
    this.log = log;
    this.coordinator = this.#create();
  }

  /** Lets time pass until the promise settles. */
  until<T>(promise: Promise<T>): Promise<T> {
    return this.clock.until(promise);
  }

  /** Starts the coordinator, or lets another one take over. */
  async load(): Promise<void> {
    await this.until(this.coordinator.close());
    this.coordinator = this.#create();
    await this.until(this.coordinator.load(0));
  }

  heartbeat(
    memberId: string,
    memberEpoch: number,
    topicNames: readonly string[] | null = null,
    request: Partial<ShareGroupHeartbeatRequest> = {},
  ): Promise<ShareGroupHeartbeatResponse> {
    return this.until(
      this.coordinator.shareGroups.heartbeat({
        groupId: 'workers',
        memberId,
        memberEpoch,
        rackId: null,
        subscribedTopicNames: topicNames,
        clientId: 'client',
        clientHost: '/127.0.0.1',
        ...request,
      }),
    );
  }

  /** The epoch or the error of a heartbeat, and the partitions in its response as `topic:0,1`. */
  async shown(...heartbeat: Parameters<ShareFixture['heartbeat']>): Promise<readonly (number | string)[]> {
    const { error, memberEpoch, assignment } = await this.heartbeat(...heartbeat);
    const partitions = (assignment?.topicPartitions ?? []).map(
      ({ topicId, partitions: indexes }) => `${this.topics.byId(topicId)?.name}:${indexes.join()}`,
    );
    return [error === 'NONE' ? memberEpoch : error, ...(assignment === null ? [] : partitions.sort())];
  }

  /** A member that has joined, with its partitions. */
  async joined(memberId: string, topicNames: readonly string[]): Promise<number> {
    const { memberEpoch } = await this.heartbeat(memberId, 0, topicNames);
    await this.clock.advance(1000);
    return (await this.heartbeat(memberId, memberEpoch)).memberEpoch;
  }

  #create(): GroupCoordinator {
    const { clock, logger, topics, log } = this;
    return createGroupCoordinator(this.#options, {
      clock,
      logger,
      topics,
      offsetsLog: log,
      random: createSeededRandom(1),
      shareState: this.store,
      settingsOf: () => this.settings,
    });
  }
}

export async function createShareFixture(given: Given = {}): Promise<ShareFixture> {
  const fixture = new ShareFixture(given);
  fixture.topics.set('orders', 2);
  await fixture.load();
  return fixture;
}
