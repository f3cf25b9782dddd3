import { delayedRecordActions } from '@streambus/broker-api';
import { delaysTopicName, encodeRecordBatch, errorCodes } from '@streambus/kafka';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createWorld } from './world.ts';

const hourMs = 3_600_000;
const signal = new AbortController().signal;

async function start() {
  const world = await createWorld(1);
  const { clock, disk, delays } = world;
  onTestFinished(() => clock.until(world.close()));
  await clock.advance(100);
  const request = (action: (typeof delayedRecordActions)[number], place: object = {}) => {
    const fields = { action: delayedRecordActions.indexOf(action), topic: 'jobs', limit: 9, queue: -1, offset: -1 };
    return delays.records.respond({ ...fields, ...place }, signal);
  };
  return {
    clock,
    request,
    crash: world.crash,
    rejectWrite: (topic: string, times = 1) =>
      disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: `${topic}/0`, times }),
    send(value: string, delayMs?: number): Promise<boolean> {
      const headers = [
        { key: 'streambus.delay-ms', value: String(delayMs) },
        { key: 'streambus.deduplicate', value },
        { key: 'streambus.deduplicate-ms', value: String(10 * hourMs) },
      ];
      const record = delayMs === undefined ? { value } : { value, headers };
      return world.produce(encodeRecordBatch([record], { timestamp: clock.wallTimeMs() }));
    },
    ask: (action: 'list' | 'delete', place?: object) => clock.until(request(action, place)),
    async valuesAfter(ms: number): Promise<readonly string[]> {
      await clock.advance(ms);
      return (await clock.until(world.read())).map(({ value }) => value);
    },
  };
}

describe('after the disk has rejected a delayed record', () => {
  async function startAndReject() {
    const started = await start();
    const { clock, rejectWrite, send } = started;
    await clock.until(send('first'));
    rejectWrite('jobs');
    const results = await clock.until(Promise.allSettled([send('rejected'), send('rejected', 1000)]));
    expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected']);
    await clock.advance(100);
    return started;
  }

  it('delivers a delayed record that gets a lower offset', async () => {
    const { clock, send, valuesAfter } = await startAndReject();
    const sent = send('delayed', 1000);
    await clock.advance(100);
    await clock.until(Promise.all([sent, send('plain')]));
    expect(await valuesAfter(2000)).toEqual(['first', 'plain', 'delayed']);
  });

  it('lists the waiting records before the log reaches its offset', async () => {
    const { clock, send, ask } = await startAndReject();
    await clock.until(send('plain'));
    expect(await ask('list')).toMatchObject({ errorCode: errorCodes.NONE, records: [] });
  });
});

describe.each([60_000, 3 * hourMs])('a record that is due in %i ms, and whose deletion the disk rejects', (delayMs) => {
  async function startAndReject() {
    const started = await start();
    const { clock, rejectWrite, send, ask } = started;
    await clock.until(send('delayed', delayMs));
    const [record] = (await ask('list')).records;
    rejectWrite(delaysTopicName);
    expect((await ask('delete', record)).errorCode).toBe(errorCodes.COORDINATOR_NOT_AVAILABLE);
    await clock.advance(100);
    return { ...started, record };
  }

  it('is delivered, and keeps its deduplication id', async () => {
    const { clock, send, valuesAfter } = await startAndReject();
    expect(await valuesAfter(delayMs)).toEqual(['delayed']);
    await clock.until(send('delayed', 1000));
    expect(await valuesAfter(2000)).toEqual(['delayed']);
  });

  it('is deleted by a retry', async () => {
    const { ask, record, valuesAfter } = await startAndReject();
    expect((await ask('delete', record)).errorCode).toBe(errorCodes.NONE);
    expect(await valuesAfter(delayMs)).toEqual([]);
  });
});

describe('an early delivery that the disk rejects', () => {
  async function startAndDeliver() {
    const started = await start();
    const { clock, rejectWrite, send, ask, request } = started;
    await clock.until(send('delayed', 3 * hourMs));
    const [record] = (await ask('list')).records;
    rejectWrite(delaysTopicName, 3);
    const responses = [request('deliver', record), request('deliver', record)];
    return { ...started, responses };
  }

  it('succeeds once it is stored, also for a retry, and survives a crash', async () => {
    const { clock, crash, responses, valuesAfter } = await startAndDeliver();
    await clock.until(Promise.race(responses));
    await clock.until(crash());
    expect(await Promise.all(responses)).toMatchObject([{ errorCode: 0 }, { errorCode: 0 }]);
    expect(await valuesAfter(5000)).toEqual(['delayed']);
  });

  it('fails if the leader changes first', async () => {
    const { clock, crash, responses, valuesAfter } = await startAndDeliver();
    await clock.advance(10);
    await clock.until(crash());
    const failure = { errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE };
    expect(await clock.until(Promise.all(responses))).toMatchObject([failure, failure]);
    expect(await valuesAfter(4 * hourMs)).toEqual(['delayed']);
  });
});
