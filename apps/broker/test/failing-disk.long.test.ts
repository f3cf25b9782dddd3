import {
  connectClient,
  createTopic,
  errorName,
  given,
  produce,
  produceValues,
  valuesFrom,
} from '@streambus-testing/broker';
import { describe, expect, it, vi } from 'vitest';
import { Machines, toldOf } from './machines.ts';
import { waitOptions } from './wait-options.ts';

const topic = 'orders';
const ids = [1, 2, 3];

/** Three machines, and a topic with a copy on each. @returns who leads it */
async function startAll(machines: Machines): Promise<number> {
  await Promise.all(ids.map((id) => machines.start(id)));
  await using client = await connectClient(machines.bootstrapOf(1));
  await createTopic(client, topic, 1, { 'min.insync.replicas': '2' }, 3);
  const { leader } = await toldOf(machines, topic, 1);
  await write(machines, leader, 'before');
  return leader;
}

async function write(machines: Machines, leader: number, value: string): Promise<void> {
  await using client = await connectClient(machines.bootstrapOf(leader));
  await vi.waitFor(() => produceValues(client, topic, [value]), waitOptions);
}

/** Resolves when a topic is led and in sync as wanted, according to each of the given brokers. */
async function untilInSync(machines: Machines, wanted: readonly number[], otherBroker: number): Promise<number> {
  return vi.waitFor(async () => {
    const { leader, isr } = await toldOf(machines, topic, otherBroker);
    expect(isr.toSorted()).toEqual(wanted);
    expect(wanted).toContain(leader);
    return leader;
  }, waitOptions);
}

async function expectValues(machines: Machines, leader: number, values: readonly string[]): Promise<void> {
  await using client = await connectClient(machines.bootstrapOf(leader));
  await vi.waitFor(async () => expect(await valuesFrom(client, topic)).toEqual(values), waitOptions);
}

// No replica is removed for lagging: that would take 30 s.
describe('a partition whose disk takes nothing', () => {
  it('is led by another one at once when the disk of its leader fails, and has it back after a restart', async () => {
    await using machines = new Machines();
    const failed = await startAll(machines);
    const others = ids.filter((id) => id !== failed);
    const [otherBroker = 0] = others;
    machines.diskOf(failed).failNext({ operation: 'write', code: 'DISK_IO', pathIncludes: `/topics/${topic}` });
    await using client = await connectClient(machines.bootstrapOf(failed));
    expect(errorName((await produce(client, { topic }, [{ value: 'lost' }])).errorCode)).toBe('KAFKA_STORAGE_ERROR');
    const heir = await untilInSync(machines, others, otherBroker);
    await write(machines, heir, 'after');
    await machines.lose(failed, 'none');
    await machines.start(failed);
    await expectValues(machines, await untilInSync(machines, ids, otherBroker), ['before', 'after']);
  });

  it('does not wait for a follower whose disk has failed', async () => {
    await using machines = new Machines();
    const leader = await startAll(machines);
    const failed = given(ids.find((id) => id !== leader));
    machines.diskOf(failed).failNext({ operation: 'write', code: 'DISK_IO', pathIncludes: `/topics/${topic}` });
    await write(machines, leader, 'after');
    await untilInSync(
      machines,
      ids.filter((id) => id !== failed),
      leader,
    );
  });

  it('is led by another one while there is no room, not even for the metadata, and in sync again when there is', async () => {
    await using machines = new Machines();
    const full = await startAll(machines);
    const others = ids.filter((id) => id !== full);
    const [otherBroker = 0] = others;
    const disk = machines.diskOf(full);
    disk.setCapacity(disk.usedBytes);
    await using client = await connectClient(machines.bootstrapOf(full));
    expect(errorName((await produce(client, { topic }, [{ value: 'refused' }])).errorCode)).toBe('KAFKA_STORAGE_ERROR');
    const heir = await untilInSync(machines, others, otherBroker);
    await write(machines, heir, 'after');
    // It may not have heard of it, and sends away who asks all the same.
    await vi.waitFor(async () => {
      const { errorCode } = await produce(client, { topic }, [{ value: 'refused' }]);
      expect(errorName(errorCode)).toBe('NOT_LEADER_OR_FOLLOWER');
    }, waitOptions);
    disk.setCapacity(2 ** 40);
    await expectValues(machines, await untilInSync(machines, ids, otherBroker), ['before', 'after']);
  });

  it('is led by another one while the disk of its leader hangs, and comes back when the disk responds', async () => {
    await using machines = new Machines({ diskTimeoutMs: 1000 });
    const hanging = await startAll(machines);
    const others = ids.filter((id) => id !== hanging);
    const [otherBroker = 0] = others;
    const resume = machines.diskOf(hanging).hang();
    try {
      await using client = await connectClient(machines.bootstrapOf(hanging));
      // Its producer is told to look for another leader.
      const refused = produce(client, { topic }, [{ value: 'hung' }]);
      const heir = await untilInSync(machines, others, otherBroker);
      expect(errorName((await refused).errorCode)).toBe('NOT_LEADER_OR_FOLLOWER');
      await write(machines, heir, 'after');
    } finally {
      resume();
    }
    await expectValues(machines, await untilInSync(machines, ids, otherBroker), ['before', 'after']);
  });

  it('does not wait for a follower whose disk hangs', async () => {
    await using machines = new Machines({ diskTimeoutMs: 1000 });
    const leader = await startAll(machines);
    const hanging = given(ids.find((id) => id !== leader));
    const resume = machines.diskOf(hanging).hang();
    try {
      await write(machines, leader, 'after');
      const others = ids.filter((id) => id !== hanging);
      await untilInSync(machines, others, leader);
    } finally {
      resume();
    }
    await untilInSync(machines, ids, leader);
  });

  it.each(['DISK_IO', 'DISK_NOT_FOUND'] as const)(
    'is led by another one at once when its leader cannot read its records (%s), and copied again',
    async (code) => {
      // Nothing is read from memory.
      await using machines = new Machines({ tailCacheBytes: 0 });
      const failed = await startAll(machines);
      const others = ids.filter((id) => id !== failed);
      const [otherBroker = 0] = others;
      await untilInSync(machines, ids, otherBroker);
      machines.diskOf(failed).failNext({ operation: 'read', code, pathIncludes: `/topics/${topic}`, times: 2 });
      await using client = await connectClient(machines.bootstrapOf(failed));
      await expect(valuesFrom(client, topic)).rejects.toThrow('KAFKA_STORAGE_ERROR');
      const heir = await vi.waitFor(async () => {
        const { leader } = await toldOf(machines, topic, otherBroker);
        expect(others).toContain(leader);
        return leader;
      }, waitOptions);
      await expectValues(machines, heir, ['before']);
      await untilInSync(machines, ids, otherBroker);
    },
  );
});
