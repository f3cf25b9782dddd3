import { checksummedFrames, moveDamagedPart, type RetainOptions } from '@streambus/log';
import { showValue } from '@streambus/runtime';
import { describe, expect, it } from 'vitest';
import { appendFrames, bytesOf, createBench, directory, frame } from './support/test-log.ts';

describe('retain', () => {
  it("takes the time from the log's clock, and an interval needs no intervalBytes", async () => {
    const { open, clock } = createBench();
    const { log } = await open({ sync: { kind: 'interval', intervalMs: 10 } });
    await clock.until(log.whenDurable(appendFrames(log, 2)));
    expect(await clock.until(log.retain({ retentionMs: 1000 }))).toBe(0);
    await clock.advance(2000);
    expect(await clock.until(log.retain({ retentionMs: 1000 }))).toBe(1);
  });

  const limits = ['retentionMs', 'retentionBytes', 'belowOffset'];
  const cases = limits.flatMap((key) => [-1, null, Number.NaN, '5'].map((value) => [key, value] as const));

  it.each([...cases, ['nowMs', null] as const])('refuses %s: %j, and removes nothing', async (key, value) => {
    const bench = createBench();
    const { log } = await bench.open({ segmentBytes: 1024 });
    appendFrames(log, 10, 400);
    await bench.clock.until(log.flush());
    const options = { nowMs: bench.clock.wallTimeMs() + 1000, [key]: value } as RetainOptions;
    await expect(bench.clock.until(log.retain(options))).rejects.toMatchObject({
      code: 'LOG_INVALID_OPTION',
      message: expect.stringContaining(`${key} of retain is ${showValue(value)};`),
    });
    expect(log.startOffset).toBe(0);
  });
});

it.each(['text', new ArrayBuffer(4), [1, 2], new Uint16Array(2), null])('append refuses %j as bytes', async (value) => {
  const { log } = await createBench().open();
  const piece = value as unknown as Uint8Array;
  expect(() => log.append({ payload: [piece] })).toThrow(/must be a Uint8Array/);
  expect(() => log.append({ ...frame(0), chunks: [...frame(0).chunks, piece] })).toThrow(/must be a Uint8Array/);
  expect(log.endOffset).toBe(0);
});

it('a file that ends with .log and is not a segment does not disturb a new log', async () => {
  const bench = createBench();
  await bench.disk.makeDirectory(directory);
  await (await bench.disk.open(`${directory}/app.log`, 'create')).close();
  const { log } = await bench.open();
  appendFrames(log, 1);
  await bench.clock.until(log.flush());
  expect(log.durableEndOffset).toBe(1);
});

it('read and follow refuse a frame that has changed on the disk', async () => {
  const bench = createBench();
  const { log: written } = await bench.open();
  appendFrames(written, 3);
  await bench.clock.until(written.close());
  const file = await bench.disk.open(`${directory}/${'0'.repeat(20)}.log`, 'write');
  await file.write([Uint8Array.of(0)], 40);
  await file.close();
  const { log } = await bench.open();
  const damaged = { code: 'LOG_DAMAGED' };
  await expect(bench.clock.until(log.read({ fromOffset: 0, maxBytes: 1000 }))).rejects.toMatchObject(damaged);
  await expect(bench.clock.until(log.follow(0).next())).rejects.toMatchObject(damaged);
  expect((await bench.clock.until(log.read({ fromOffset: 0, maxBytes: 1000, verify: false }))).nextOffset).toBe(3);
});

it.each(['verify', 'readHeader'])('recovery truncates nothing if format.%s returns nothing', async (callback) => {
  const bench = createBench();
  const { log } = await bench.open();
  appendFrames(log, 3);
  await bench.clock.until(log.flush());
  bench.disk.crash('none');
  const format = { ...checksummedFrames, [callback]: () => {} };
  await expect(bench.open({ format })).rejects.toThrow(`format.${callback} returned nothing`);
  expect((await bench.open()).log.endOffset).toBe(3);
});

it('append checks a header that is split into pieces', async () => {
  const { log } = await createBench().open();
  const bytes = bytesOf(frame(5).chunks);
  const chunks = [bytes.subarray(0, 10), bytes.subarray(10)];
  expect(() => log.append({ ...frame(0), chunks })).toThrow('differs from its header');
});

it('moveDamagedPart refuses to move a log into itself', async () => {
  const bench = createBench();
  const { log } = await bench.open();
  appendFrames(log, 3);
  await bench.clock.until(log.close());
  const options = { directory, damage: { file: undefined, position: 0 }, to: `${directory}/` };
  await expect(moveDamagedPart(bench.disk, options)).rejects.toMatchObject({ code: 'LOG_INVALID_OPTION' });
  expect((await bench.open()).log.endOffset).toBe(3);
});
