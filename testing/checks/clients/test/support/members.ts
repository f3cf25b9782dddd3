import type { RunningCluster } from 'streambus';
import { expect, vi } from 'vitest';
import type { SeededRandom } from '../../src/seeded-random.ts';
import { metadataGroup, ProtocolError, unregisterBroker } from '../../src/wire-calls.ts';
import { portOf } from './loaded-cluster.ts';

const waitOptions = { timeout: 90_000, interval: 100 };
const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** What may be done to the members of a cluster. The first three hold what is written, and stay. */
export class ClusterMembers {
  readonly #cluster: RunningCluster;
  readonly #random: SeededRandom;
  readonly #removed = new Set<number>();

  constructor(cluster: RunningCluster, random: SeededRandom) {
    this.#cluster = cluster;
    this.#random = random;
  }

  /** Those that belong to it. */
  get ids(): readonly number[] {
    return this.#cluster.ids.filter((id) => !this.#removed.has(id));
  }

  /** Does something by chance, and waits until all have come to terms with it. @returns what it was */
  async disturb(): Promise<string> {
    const random = this.#random;
    const any = this.ids[random.below(this.ids.length)] ?? 1;
    const last = this.ids.at(-1) ?? 1;
    const deeds: readonly (readonly [string, boolean, () => Promise<void>])[] = [
      ['one more', this.#cluster.ids.length < 9, async () => void (await this.#cluster.add())],
      ['one more, killed as it joins', this.#cluster.ids.length < 9, () => this.#addOverKill()],
      [`${last} is removed`, last > 3, () => this.#remove(last)],
      [`${last} is removed as ${any} is killed`, last > 3 && any !== last, () => this.#remove(last, any)],
      [`${any} is killed`, true, () => this.#kill([any])],
      ['all are killed', true, () => this.#kill(this.ids)],
      [`${any} is cut off`, true, () => this.#cutOff(any)],
    ];
    const possible = deeds.filter(([, isPossible]) => isPossible);
    const [what, , act] = possible[random.below(possible.length)] ?? ['nothing', true, async () => {}];
    await act();
    await this.settle();
    return what;
  }

  /** Resolves when each tells of one leader, of everybody as a member, and of as many voters as there should be. */
  async settle(): Promise<void> {
    const count = this.ids.length;
    await vi.waitFor(async () => {
      const told = await Promise.all(this.ids.map((id) => metadataGroup(portOf(this.#cluster, id))));
      const [first] = told;
      for (const group of told) expect(group).toEqual(first);
      expect([...(first?.voters ?? []), ...(first?.learners ?? [])].toSorted()).toEqual(this.ids);
      expect(first?.voters.length).toBeGreaterThanOrEqual(count >= 5 ? 5 : 3);
    }, waitOptions);
  }

  async #addOverKill(): Promise<void> {
    const id = this.#cluster.ids.length + 1;
    const adding = this.#cluster.add().catch(() => {});
    await pause(this.#random.below(3000));
    await this.#cluster.kill(id);
    await adding;
    await this.#cluster.restart(id);
  }

  /** Another broker is asked, and again for as long as no broker can do it. */
  async #remove(id: number, victim?: number): Promise<void> {
    const asked = this.ids.find((each) => each !== id && each !== victim) ?? 1;
    const removed = vi.waitFor(async () => {
      try {
        await unregisterBroker(portOf(this.#cluster, asked), id);
      } catch (thrown) {
        // A response that was lost may have been yes.
        if (!(thrown instanceof ProtocolError && thrown.message.includes('there is no such broker'))) throw thrown;
      }
    }, waitOptions);
    removed.catch(() => {});
    if (victim !== undefined) await this.#kill([victim]);
    await removed;
    this.#removed.add(id);
  }

  async #kill(ids: readonly number[]): Promise<void> {
    await Promise.all(ids.map((id) => this.#cluster.kill(id)));
    await Promise.all(ids.map((id) => this.#cluster.restart(id)));
  }

  async #cutOff(id: number): Promise<void> {
    this.#cluster.partition(
      [id],
      this.ids.filter((other) => other !== id),
    );
    await pause(this.#random.below(5000));
    this.#cluster.heal();
  }
}
