import type { Member } from '../../cluster/member.ts';
import { lastingFaults } from '../../faults/lasting-faults.ts';
import { findTrouble } from '../../product/run/audit.ts';
import type { Calendar } from '../model/calendar.ts';
import { Stops } from '../model/stops.ts';
import type { Year } from '../model/year.ts';
import type { SessionStore } from './session-store.ts';

/** Stops, starts and sets the clocks of the machines, each of which has a broker and a node of the store. */
export class Machines {
  /** When a machine has last returned from a stop of a day or more. */
  returnedMs = 0;
  /** By machine, its stops of a day or more. */
  readonly #stops: ReadonlyMap<number, Stops>;
  readonly #stoppedOrStartedMs: number[] = [];
  readonly #year: Year;
  readonly #calendar: Calendar;
  readonly #store: SessionStore;

  constructor(year: Year, calendar: Calendar, store: SessionStore) {
    this.#year = year;
    this.#calendar = calendar;
    this.#store = store;
    this.#stops = new Map(year.site.members.map(({ id }) => [id, new Stops()]));
  }

  /** The given time, or the machine's return if it was stopped then. Infinite until it has returned. */
  runningAt(id: number, atMs: number): number {
    return this.#stops.get(id)?.runningAt(atMs) ?? atMs;
  }

  /** Whether a machine has stopped or started in this period, which moves leaderships. */
  hasStoppedOrStarted(fromMs: number, untilMs: number): boolean {
    return this.#stoppedOrStartedMs.some((atMs) => fromMs <= atMs && atMs <= untilMs);
  }

  /** Does what the calendar has for this morning. */
  async follow(day: number): Promise<void> {
    const calendar = this.#calendar;
    const { members } = this.#year.site;
    const isOff = ({ id }: Member): boolean =>
      (calendar.find(day, 'shutdown') ?? calendar.find(day, 'machine stopped', id)) !== undefined;
    const wasShutDown = members.every(({ alive }) => !alive);
    for (const member of members) {
      this.#setClocks(member, day);
      if (member.alive && isOff(member)) {
        this.#stops.get(member.id)?.begin(this.#year.nowMs);
        await this.#stop(member);
      }
      if (member.alive || isOff(member)) continue;
      await this.#start(member, day);
      this.returnedMs = this.#year.nowMs;
      this.#stops.get(member.id)?.end(this.returnedMs);
    }
    if (members.some(isOff)) return;
    await this.#untilHealthy();
    if (wasShutDown) this.#year.runningSinceMs = this.#year.nowMs;
    for (const member of members) {
      if (calendar.find(day, 'broker crash', member.id) !== undefined) member.kill('unsynced');
      else if (calendar.find(day, 'rolling restart') === undefined) continue;
      await this.#stop(member);
      await this.#year.stage.world.run(1_000_000);
      await this.#start(member, day);
      await this.#untilHealthy();
    }
  }

  async #stop(victim: Member): Promise<void> {
    this.#stoppedOrStartedMs.push(this.#year.nowMs);
    const { stage, incident } = this.#year;
    const { world, network, random } = stage;
    if (victim.alive) lastingFaults.stop({ world, network, random, victim, peers: [], clients: [] });
    await incident.require(() => (victim.alive ? `${victim.name} does not stop` : undefined));
    await this.#store.stop(victim.id);
  }

  async #start(member: Member, day: number): Promise<void> {
    this.#stoppedOrStartedMs.push(this.#year.nowMs);
    member.boot();
    this.#setClocks(member, day);
    await this.#store.start(member.id);
  }

  #setClocks({ id, process }: Member, day: number): void {
    const wrong = this.#calendar.find(day, 'clock ahead', id) ?? this.#calendar.find(day, 'clock behind', id);
    const shownMs = this.#year.nowMs + (wrong?.aheadMs ?? 0);
    for (const clock of [process?.clock, this.#store.nodes[id - 1]?.program.process.clock])
      clock?.jump(shownMs - clock.wallTimeMs());
  }

  #untilHealthy(): Promise<void> {
    return this.#year.incident.require(() => findTrouble(this.#year.site));
  }
}
