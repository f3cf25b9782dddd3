import { Violation } from '../invariants/invariant.ts';
import type { Program } from '../product/clients/program.ts';
import { readPartition } from '../product/clients/read-partition.ts';
import type { Site } from '../product/stage/site.ts';

/** When a record was acknowledged. */
export type Phase = 'all in sync' | 'survivor in trouble' | 'recovered';

export interface Target {
  readonly name: string;
  readonly partition: number;
}

interface Acknowledged extends Target {
  readonly value: string;
  readonly offset: number;
  readonly phase: Phase;
}

/** Sends records with `acks=all`, and finds those that a partition lacks. */
export class AcknowledgedRecords {
  phase: Phase = 'all in sync';
  readonly #site: Site;
  readonly #records: Acknowledged[] = [];
  #sent = 0;

  constructor(site: Site) {
    this.#site = site;
  }

  /** @returns whether the record was acknowledged */
  async send(program: Program, { name, partition }: Target): Promise<boolean> {
    const value = `r${++this.#sent}`;
    try {
      const { offset } = await program.client(this.#site).send(name, { partition, value });
      program.note(`${value} is at ${offset} of ${name}-${partition}`);
      this.#records.push({ name, partition, value, offset, phase: this.phase });
      program.stage.count('records acknowledged');
      return true;
    } catch (thrown) {
      program.tolerate(thrown);
      return false;
    }
  }

  /** Reads a partition. @returns the acknowledged records that are not at their offsets */
  async findMissing(program: Program, { name, partition }: Target): Promise<readonly Acknowledged[]> {
    const site = this.#site;
    const expected = this.#records.filter((record) => record.name === name && record.partition === partition);
    const topicId = site.metadata?.topics.get(name)?.topicId;
    if (topicId === undefined) throw new Violation('Acknowledged Records Stay', `topic ${name} is gone`);
    for (;;) {
      const reading = await readPartition(program, { site, name, topicId, partition });
      if (typeof reading !== 'string') {
        const values = new Map(reading.visible.map(({ offset, value }) => [offset, value]));
        return expected.filter(({ offset, value }) => values.get(offset) !== value);
      }
      program.note(reading);
      await program.sleep(200);
    }
  }
}
