import assert from 'node:assert/strict';
import type { Site } from './site.ts';

/** Numbered records in the topic `orders`, which an operator's commands write and read. */
export class Orders {
  readonly #site: Site;
  readonly #acknowledged: string[];

  /** @param existing - the values that the topic has already */
  constructor(site: Site, existing: readonly string[] = []) {
    this.#site = site;
    this.#acknowledged = [...existing];
  }

  /** Writes further records. @throws Error unless the topic then has each acknowledged record, and no other */
  async writeAndVerify(): Promise<void> {
    const values = Array.from({ length: 20 }, (_, index) => `order-${this.#acknowledged.length + index}`);
    await this.#site.admin(`printf '%s\\n' ${values.join(' ')} | streambus produce orders`);
    this.#acknowledged.push(...values);
    await this.verify();
  }

  async verify(): Promise<void> {
    const output = await this.#site.admin('streambus consume orders --from-beginning --exit-on-end');
    // A command that was repeated after a timeout may have written a value twice.
    assert.deepEqual(new Set(output.trimEnd().split('\n')), new Set(this.#acknowledged));
  }
}
