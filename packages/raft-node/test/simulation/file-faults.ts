import { deepEqual, ok } from 'node:assert/strict';
import { foundCluster, RaftNodeError, readSnapshotFile } from '@streambus/raft-node';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { encode } from '../journal.ts';
import { filesBelow, type Harm, inflict } from './harm.ts';
import { peersOf, World } from './world.ts';

/** `receiver` is a follower that returns after the log was compacted. `alone` is the only voter of its cluster. */
export type Victim = 'leader' | 'follower' | 'receiver' | 'alone';

export interface FileFault {
  readonly victim: Victim;
  /** The beginning of the file's path. A file that does not exist yet is harmed while it is written. */
  readonly path: string;
  readonly harm: Harm;
  /** Whether entries follow the last snapshot. Without any, no threshold ever causes another snapshot. */
  readonly isBusy: boolean;
}

/** What has become of the victim. `refused`: it ran on, and found the damage at its next start. */
export type Fate = 'healed' | 'stopped' | 'refused';

const timing = { tickIntervalMs: 250, electionTimeoutTicks: 4, snapshotAfterEntries: 12 };
const limitMs = 60_000;
/** Longer than the interval at which a node checks its files. */
const noticeMs = 14_000;

/** The files that a running node has. */
export async function filesOfRunningNode(): Promise<readonly string[]> {
  await using world = new World();
  await new FileScenario(world, { victim: 'leader', isBusy: true }).prepare();
  return await filesBelow(world.diskOf(1), '/raft');
}

/**
 * Harms one file of a running node, lets a follower return that needs a snapshot, writes, and cuts the power of all
 * nodes. Three properties are checked:
 *
 * 1. Nothing hangs: the follower catches up, and the nodes that run commit writes.
 * 2. Only the victim stops or refuses to start, and its error names the place of the damage.
 * 3. Every acknowledged write survives. A node that is alone and stops leaves them in its snapshot.
 */
export async function runFileFault(fault: FileFault): Promise<Fate> {
  await using world = new World();
  const scenario = new FileScenario(world, fault);
  await scenario.prepare();
  return await scenario.run(fault);
}

class FileScenario {
  readonly #world: World;
  readonly #ids: readonly number[];
  readonly #victim: number;
  readonly #isBusy: boolean;
  readonly #acknowledged: string[] = [];
  #writes = 0;

  constructor(world: World, { victim, isBusy }: Pick<FileFault, 'victim' | 'isBusy'>) {
    this.#world = world;
    this.#ids = victim === 'alone' ? [1] : [1, 2, 3];
    this.#victim = { alone: 1, leader: 1, follower: 2, receiver: 3 }[victim];
    this.#isBusy = isBusy;
  }

  /** Node 1 leads, and has compacted the entries that node 3 lacks. */
  async prepare(): Promise<void> {
    for (const id of this.#ids) await this.#start(id);
    const { node } = this.#world.process(1);
    await this.#until(node.readBarrier());
    await this.#until(node.transferLeadership(1));
    await this.#write(1, 1);
    await this.#world.stop(3);
    await this.#world.clock.advance(2500);
    await this.#write(1, 20);
    for (const each of this.#world.running) await this.#until(each.node.readBarrier());
    for (const each of this.#world.running) await this.#until(each.node.takeSnapshot());
    if (this.#isBusy) await this.#write(1, 3);
  }

  async run({ path, harm }: FileFault): Promise<Fate> {
    const wasHarmed = await this.#harm(path, harm);
    if (this.#ids.includes(3)) await this.#start(3);
    await this.#world.clock.advance(this.#isBusy ? 100 : noticeMs);
    await this.#requireAllWrites();
    if (this.#isBusy) await this.#write(this.#victim, 15);
    await this.#world.clock.advance(this.#isBusy ? noticeMs : 0);
    ok(wasHarmed(), `${path} has never existed`);
    const fate = await this.#cutPower();
    if (this.#world.running.length === 0) {
      if (fate === 'stopped') await this.#recoverFromSnapshot();
      else if (path.endsWith('log-checkpoint')) await this.#recoverWithout(path);
      // The damage has hit the only copy, which takes a backup.
      else return fate;
    }
    for (const { id } of this.#world.running) ok(await this.#write(id, 1), `node ${id} commits no write`);
    await this.#requireAllWrites();
    return fate;
  }

  async #harm(prefix: string, harm: Harm): Promise<() => boolean> {
    const disk = this.#world.diskOf(this.#victim);
    const found = (await filesBelow(disk, '/raft')).find((path) => path.startsWith(prefix));
    let wasHarmed = found !== undefined;
    if (found !== undefined) await inflict(disk, found, harm);
    this.#world.beforeOperation = (id, { kind, path }) => {
      if (wasHarmed || id !== this.#victim || kind !== 'sync' || !path.startsWith(prefix)) return;
      wasHarmed = true;
      return inflict(disk, path, harm);
    };
    return () => wasHarmed;
  }

  async #cutPower(): Promise<Fate> {
    let fate: Fate = 'healed';
    for (const { id, node } of this.#world.running) {
      const { failure } = node.status();
      if (failure === undefined) continue;
      this.#requireReason(id, failure);
      fate = 'stopped';
    }
    for (const id of this.#ids) await this.#world.crash(id);
    for (const id of this.#ids) {
      await this.#start(id).catch((error: unknown) => {
        this.#requireReason(id, error);
        if (fate === 'healed') fate = 'refused';
      });
    }
    return fate;
  }

  #requireReason(id: number, error: unknown): void {
    const isExplained =
      error instanceof RaftNodeError && /_(STORAGE|IDENTITY)_/.test(error.code) && error.message.includes('/raft');
    ok(id === this.#victim && isExplained, `node ${id} ends with ${error}`);
  }

  async #recoverFromSnapshot(): Promise<void> {
    const { clock } = this.#world;
    const disk = this.#world.diskOf(1);
    const state = await this.#until(readSnapshotFile('/raft/snapshot', { disk }));
    await disk.remove('/raft');
    await this.#until(foundCluster({ clusterId: 'test', nodeId: 1, directory: '/raft', state }, { disk, clock }));
    await this.#start(1);
  }

  async #recoverWithout(path: string): Promise<void> {
    await this.#world.diskOf(1).remove(path);
    await this.#start(1);
  }

  async #requireAllWrites(): Promise<void> {
    for (const { id, node, entries } of this.#world.running) {
      try {
        await this.#until(node.readBarrier());
      } catch (error) {
        this.#requireReason(id, error);
        continue;
      }
      deepEqual(
        this.#acknowledged.filter((value) => !entries().includes(value)),
        [],
        `node ${id} lacks writes`,
      );
    }
  }

  /** @returns false if the node has stopped */
  async #write(id: number, count: number): Promise<boolean> {
    for (let left = count; left > 0; left--) {
      const value = `w${++this.#writes}`;
      try {
        await this.#until(this.#world.process(id).node.proposeOnce(encode(value)));
      } catch (error) {
        this.#requireReason(id, error);
        return false;
      }
      this.#acknowledged.push(value);
    }
    return true;
  }

  async #start(id: number): Promise<void> {
    await this.#world.start(id, { ...timing, peers: peersOf(...this.#ids), logger: createRecordingLogger() });
  }

  #until<Result>(promise: Promise<Result>): Promise<Result> {
    return this.#world.clock.until(promise, { limitMs });
  }
}
