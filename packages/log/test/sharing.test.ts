import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checksummedFrames, type LogOptions, type OpenedLog, openLog } from '@streambus/log';
import { createNodeDisk, nodeClock } from '@streambus/runtime/node';
import { isFull } from '@streambus/runtime/seeds';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { appendFrames, bytesOf, frame, offsetsIn, readAll } from './support/test-log.ts';

describe('a log that several want to open', () => {
  let directory: string;

  beforeEach(() => {
    directory = join(mkdtempSync(join(tmpdir(), 'shared-log-')), 'log');
  });

  afterEach(() => rmSync(join(directory, '..'), { recursive: true }));

  const open = (options: Partial<LogOptions> = {}): Promise<OpenedLog> =>
    openLog({ directory, format: checksummedFrames, ...options }, { disk: createNodeDisk(), clock: nodeClock });

  const contents = (): Record<string, string> =>
    Object.fromEntries(
      readdirSync(directory).map((name) => [name, readFileSync(join(directory, name)).toString('hex')]),
    );

  it('has one writer; the next one gets in when it is closed, or could not be opened', async () => {
    const first = await open();
    expect(first.recovery.isNew).toBe(true);
    await expect(open()).rejects.toMatchObject({ code: 'LOG_LOCKED', message: expect.stringContaining(directory) });
    appendFrames(first.log, 3);
    await first.log.close();
    await expect(open({ format: { ...checksummedFrames, name: 'another' } })).rejects.toMatchObject({
      code: 'LOG_INVALID_OPTION',
    });
    const second = await open();
    expect([second.recovery.isNew, second.log.endOffset]).toEqual([false, 3]);
    await second.log.destroy();
    expect(readdirSync(join(directory, '..'))).toEqual([]);
  });

  it('can be read beside its writer, in the middle of a write, without a change to any file', async () => {
    const { log } = await open({ segmentBytes: 500 });
    appendFrames(log, 25);
    await log.flush();
    // What a reader finds while a write is under way: the first half of a frame.
    const newest = readdirSync(directory)
      .filter((name) => name.endsWith('.log'))
      .at(-1);
    const file = await createNodeDisk().open(join(directory, newest ?? ''), 'write');
    const half = bytesOf(frame(25).chunks).subarray(0, 30);
    await file.write([half], await file.size());
    await file.close();
    const before = contents();
    const reader = await open({ readOnly: true });
    expect(reader.log.endOffset).toBe(25);
    expect(offsetsIn(await readAll(reader.log))).toEqual(Array.from({ length: 25 }, (_, offset) => offset));
    expect(() => reader.log.append(frame(25))).toThrow(expect.objectContaining({ code: 'LOG_READ_ONLY' }));
    for (const change of [
      () => reader.log.retain({ nowMs: 0 }),
      () => reader.log.truncatePrefix(1),
      () => reader.log.truncateSuffix(1),
      () => reader.log.reset(0),
      () => reader.log.rewrite({ fromOffset: 0, endOffset: 1 }),
      () => reader.log.checkpoint(),
      () => reader.log.destroy(),
    ]) {
      await expect(change()).rejects.toMatchObject({ code: 'LOG_READ_ONLY' });
    }
    await reader.log.close();
    expect(contents()).toEqual(before);
    appendFrames(log, 5);
    await log.close();
    const again = await open();
    expect(offsetsIn(await readAll(again.log))).toHaveLength(30);
    await again.log.close();
  });

  it('can be read while segments are added and removed all the time', async () => {
    const { log } = await open({ segmentBytes: 300 });
    let isDone = false;
    const writing = (async () => {
      for (let round = 0; round < (isFull() ? 15 : 6); round++) {
        appendFrames(log, 10);
        await log.flush();
        await log.truncatePrefix(Math.max(0, log.endOffset - 30));
      }
      isDone = true;
    })();
    let reads = 0;
    while (!isDone) {
      const { log: reader } = await open({ readOnly: true });
      expect(reader.endOffset - reader.startOffset).toBeLessThanOrEqual(150);
      await reader.close();
      reads++;
    }
    await writing;
    expect(reads).toBeGreaterThan(0);
    await log.close();
  });
});
