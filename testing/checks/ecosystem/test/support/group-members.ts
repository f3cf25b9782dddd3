import { type LineProcess, startLineProcess } from '@streambus-testing/harness';
import { expect } from 'vitest';
import type { ClientCommand } from '../../src/index.ts';

const waitOptions = { timeout: 120_000, interval: 100 };

/** A stretch of time in which a member has a partition. */
interface Ownership {
  readonly member: string;
  readonly partition: string;
  readonly fromMs: number;
  toMs: number;
}

/** A consumer in a process of its own. */
export interface GroupMember {
  readonly name: string;
  readonly process: LineProcess;
}

/** The members of one group, with everything that they have told. */
export class GroupMembers implements AsyncDisposable {
  readonly #command: ClientCommand;
  readonly #bootstrap: string;
  readonly #group: string;
  readonly #members: GroupMember[] = [];

  constructor(command: ClientCommand, bootstrap: string, group: string) {
    this.#command = command;
    this.#bootstrap = bootstrap;
    this.#group = group;
  }

  /** Starts a member. @param topic - a name, or a pattern that begins with `^` */
  start(topic: string, ...instance: readonly string[]): GroupMember {
    return this.startAs(this.#command, topic, ...instance);
  }

  /** Starts a member that is another client than the others. */
  startAs(
    { command, parameters, environment }: ClientCommand,
    topic: string,
    ...instance: readonly string[]
  ): GroupMember {
    const words = [...parameters, this.#bootstrap, this.#group, topic, ...instance];
    const member = {
      name: `${this.#members.length + 1}${instance.map((id) => ` (${id})`).join('')}`,
      process: startLineProcess(command, words, environment),
    };
    this.#members.push(member);
    return member;
  }

  /** Lets a member leave the group, or if it is static, end without leaving. */
  async stop({ name, process }: GroupMember): Promise<void> {
    process.write('stop');
    expect(await process.end(), `member ${name}: ${process.stderr}`).toBe(0);
  }

  /** The partitions that a member has now. */
  owned(member: GroupMember): readonly string[] {
    return ownershipsOf(member)
      .filter(({ toMs }) => toMs === Number.POSITIVE_INFINITY)
      .map(({ partition }) => partition)
      .sort();
  }

  /** Resolves when these members have all partitions between them, and each has one at least. */
  async untilShared(partitions: readonly string[], members: readonly GroupMember[]): Promise<void> {
    const owned = (): readonly (readonly string[])[] => members.map((member) => this.owned(member));
    await expect
      .poll(() => ({ all: owned().flat().sort(), idle: owned().filter((of) => of.length === 0).length }), waitOptions)
      .toEqual({ all: partitions.toSorted(), idle: 0 });
  }

  /** Every value that a member has read. */
  get values(): ReadonlySet<string> {
    const told = this.#members.flatMap(({ process }) => process.lines.map((line) => line.split(' ')));
    return new Set(told.flatMap(([event, , , , value = '']) => (event === 'read' ? [value] : [])));
  }

  /** Those of the values that no member has read. It must be quick, because this process relays the brokers' links. */
  unread(values: readonly string[]): readonly string[] {
    const read = this.values;
    return values.filter((value) => !read.has(value));
  }

  /** All that the members have told, except for records. */
  get events(): readonly string[] {
    return this.#members.flatMap(({ name, process }) =>
      process.lines.filter((line) => !line.startsWith('read ')).map((line) => `member ${name}: ${line}`),
    );
  }

  /** No partition had two owners, and none was taken from a member that was alive. */
  checkOwners(): void {
    const lost = this.#members.flatMap(({ name, process }) =>
      process.lines.filter((line) => /^lost \d+ ./.test(line)).map((line) => `${name}: ${line}`),
    );
    expect(lost).toEqual([]);
    const all = this.#members.flatMap(ownershipsOf).sort((one, other) => one.fromMs - other.fromMs);
    const last = new Map<string, Ownership>();
    for (const ownership of all) {
      const before = last.get(ownership.partition);
      if (before !== undefined)
        expect(before.toMs, JSON.stringify([before, ownership])).toBeLessThanOrEqual(ownership.fromMs);
      last.set(ownership.partition, ownership);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#members.map(({ process }) => process[Symbol.asyncDispose]()));
  }
}

function ownershipsOf({ name, process }: GroupMember): readonly Ownership[] {
  const all: Ownership[] = [];
  for (const [event, time, ...partitions] of process.lines.map((line) => line.split(' '))) {
    const timeMs = Number(time);
    if (event === 'assigned')
      all.push(
        ...partitions
          .filter(Boolean)
          .map((partition) => ({ member: name, partition, fromMs: timeMs, toMs: Number.POSITIVE_INFINITY })),
      );
    if (event === 'revoked' || event === 'lost')
      for (const each of all)
        if (partitions.includes(each.partition) && each.toMs === Number.POSITIVE_INFINITY) each.toMs = timeMs;
  }
  return all;
}
