import type { StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse } from '@streambus/coordinator';
import { assert } from '@streambus/runtime';
import { handleHeartbeat } from '../../../src/managed/streams/heartbeat.ts';
import { groupId, type World } from '../../consumer/simulation/world.ts';
import { heartbeatRequest } from '../fixture.ts';

type TaskLists = Exclude<StreamsGroupHeartbeatResponse['activeTasks'], null>;

/** Which member runs each active task, over all members of the simulation. */
export type Runners = Map<string, SimulatedMember>;

const noOffsets: Partial<StreamsGroupHeartbeatRequest> = { taskOffsets: [], taskEndOffsets: [] };

/** A member of a Kafka Streams application, as its client behaves. */
export class SimulatedMember {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly #world: World;
  readonly #runners: Runners;
  readonly #fields: Partial<StreamsGroupHeartbeatRequest>;
  readonly errors = new Map<string, number>();
  isAlive = true;
  #epoch = 0;
  #active: TaskLists = [];
  #standby: TaskLists = [];
  /** What the coordinator wants it to have, once it has stopped the other tasks. */
  #wanted: { readonly active: TaskLists; readonly standby: TaskLists } | undefined;
  /** What the next heartbeat says: nothing, its tasks after a change, or everything after a failure. */
  #news: 'nothing' | 'tasks' | 'everything' = 'nothing';

  constructor(world: World, runners: Runners, memberId: string, fields: Partial<StreamsGroupHeartbeatRequest>) {
    this.#world = world;
    this.#runners = runners;
    this.memberId = memberId;
    this.instanceId = fields.instanceId ?? null;
    this.#fields = fields;
    this.#beat();
  }

  /** The process ends without a word. */
  crash(): void {
    this.isAlive = false;
    this.#stopAll();
  }

  /** Stops its tasks and says so. A static member comes back under another id. */
  leave(epoch: -1 | -2): void {
    this.crash();
    this.#send({ memberEpoch: epoch, instanceId: this.instanceId }, () => undefined);
  }

  #beat(): void {
    if (!this.isAlive) return;
    const fields =
      this.#epoch === 0
        ? { ...this.#fields, rebalanceTimeoutMs: 30_000, ...this.#tasks() }
        : { ...(this.#news !== 'nothing' && this.#tasks()), ...(this.#news === 'everything' && noOffsets) };
    this.#news = 'nothing';
    this.#send({ memberEpoch: this.#epoch, instanceId: this.instanceId, ...fields }, (response) => {
      if (!this.isAlive) return;
      if (response === undefined) this.#news = 'everything';
      else this.#take(response);
      this.#world.after(this.#news === 'everything' ? 200 : 1000 + this.#world.random.below(4000), () => this.#beat());
    });
  }

  #tasks(): Partial<StreamsGroupHeartbeatRequest> {
    return { activeTasks: this.#active, standbyTasks: this.#standby, warmupTasks: [] };
  }

  #take({ error, memberEpoch, activeTasks, standbyTasks }: StreamsGroupHeartbeatResponse): void {
    if (error !== 'NONE') {
      this.errors.set(error, (this.errors.get(error) ?? 0) + 1);
      this.#news = 'everything';
      if (error !== 'FENCED_MEMBER_EPOCH' && error !== 'UNKNOWN_MEMBER_ID') return;
      this.#stopAll();
      this.#epoch = 0;
      return;
    }
    this.#epoch = memberEpoch;
    if (activeTasks === null || standbyTasks === null) return;
    const isBusy = this.#wanted !== undefined;
    this.#wanted = { active: activeTasks, standby: standbyTasks };
    const present = new Set(namesOf(activeTasks));
    if (namesOf(this.#active).every((task) => present.has(task))) this.#reconcile();
    else if (!isBusy) this.#world.after(this.#world.random.below(3000), () => this.#reconcile());
  }

  /** The tasks that it must give up have stopped by now. */
  #reconcile(): void {
    if (!this.isAlive || this.#wanted === undefined) return;
    const { active, standby } = this.#wanted;
    this.#wanted = undefined;
    const present = new Set(namesOf(active));
    for (const task of namesOf(this.#active)) if (!present.has(task)) this.#runners.delete(task);
    for (const task of present) {
      const runner = this.#runners.get(task) ?? this;
      assert(runner === this, () => `${this.memberId} starts task ${task}, which ${runner.memberId} still has`);
      this.#runners.set(task, this);
    }
    this.#active = active;
    this.#standby = standby;
    if (this.#news === 'nothing') this.#news = 'tasks';
  }

  #stopAll(): void {
    for (const task of namesOf(this.#active)) if (this.#runners.get(task) === this) this.#runners.delete(task);
    this.#active = [];
    this.#standby = [];
    this.#wanted = undefined;
  }

  #send(
    request: Partial<StreamsGroupHeartbeatRequest>,
    /** Without a response if none came in time. */
    onResponse: (response: StreamsGroupHeartbeatResponse | undefined) => void,
  ): void {
    const complete = heartbeatRequest({ groupId, memberId: this.memberId, ...request });
    let isOpen = true;
    const finish = (delayMs: number, response: StreamsGroupHeartbeatResponse | undefined): void =>
      this.#world.after(delayMs, () => {
        if (isOpen) onResponse(response);
        isOpen = false;
      });
    const isLost = this.#world.random.below(30) === 0;
    finish(3000, undefined);
    this.#world.after(this.#world.random.below(40), () =>
      this.#world.call(
        (core, token, moment) => core.handle((turn) => handleHeartbeat(turn, complete, token), moment),
        ({ response }) => {
          if (!isLost) finish(this.#world.random.below(40), response as StreamsGroupHeartbeatResponse);
        },
      ),
    );
  }
}

function namesOf(tasks: TaskLists): string[] {
  return tasks.flatMap(({ subtopologyId, partitions }) =>
    partitions.map((partition) => `${subtopologyId}_${partition}`),
  );
}
