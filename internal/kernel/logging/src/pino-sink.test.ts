import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { LogLine } from './buffered-logger.ts';
import { openPinoSink, type PinoSinkOptions } from './pino-sink.ts';
import { createFullPipe } from './testing/full-pipe.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'streambus-log-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

async function written(
  format: PinoSinkOptions['format'],
  colour: boolean,
  lines: readonly LogLine[],
  end: 'drain' | 'flush' = 'drain',
): Promise<string> {
  const path = join(directory, 'log');
  const descriptor = openSync(path, 'w');
  const sink = await openPinoSink({ format, colour, descriptor });
  for (const line of lines) sink.write(line);
  if (end === 'flush') sink.flush();
  // Before the descriptor is closed: a write may be on its way through the system.
  await sink.drain();
  const content = readFileSync(path, 'utf8');
  closeSync(descriptor);
  return content;
}

const line: LogLine = { level: 'warn', timeMs: 1_700_000_000_123, fields: { topic: 'orders' }, message: 'it is late' };

describe('JSON lines', () => {
  it('have level, the time of the saying, fields and message, and are there after a flush', async () => {
    const content = await written('json', false, [line, { ...line, level: 'info', timeMs: 5 }]);
    expect(
      content
        .trim()
        .split('\n')
        .map((each) => JSON.parse(each)),
    ).toEqual([
      { level: 'warn', time: 1_700_000_000_123, topic: 'orders', msg: 'it is late' },
      { level: 'info', time: 5, topic: 'orders', msg: 'it is late' },
    ]);
  });

  it('show errors with their stack and cause', async () => {
    const err = new Error('outer', { cause: new Error('inner') });
    const { err: shown } = JSON.parse(await written('json', false, [{ ...line, fields: { err } }]));
    expect(shown).toMatchObject({ type: 'Error', message: 'outer: inner' });
    expect(shown.stack).toContain('caused by: Error: inner');
  });
});

it.each(['json', 'pretty'] as const)('escapes the control characters of names in %s lines', async (format) => {
  const user = 'a\u001b[31m\r\n\u009b31m\u2028\u202eb';
  const content = await written(format, false, [{ ...line, fields: { user } }]);
  expect(content).toContain('"a\\u001b[31m\\r\\n\\u009b31m\\u2028\\u202eb"');
});

describe('the end of a process', () => {
  it('by an accident: what waits is written without another turn, beside what is on its way', async () => {
    const lines = Array.from({ length: 100 }, (_, index) => ({ ...line, message: `line ${index}` }));
    const content = await written('json', false, lines, 'flush');
    expect(content.split('\n').filter((each) => each.includes('line '))).toHaveLength(100);
  });

  it('in order: everything is written, in order', async () => {
    const lines = Array.from({ length: 100 }, (_, index) => ({ ...line, message: `line ${index}` }));
    const content = await written('json', false, lines);
    expect(
      content
        .trim()
        .split('\n')
        .map((each) => JSON.parse(each).msg),
    ).toEqual(lines.map(({ message }) => message));
  });
});

describe('pretty lines', () => {
  it('are for people, coloured only when asked for', async () => {
    const colourCode = '\u001b[';
    const plain = await written('pretty', false, [line]);
    expect(plain).toMatch(/^\S+ WARN: it is late \{"topic":"orders"\}\n$/);
    expect(plain).not.toContain(colourCode);
    expect(await written('pretty', true, [line])).toContain(colourCode);
  });
});

describe('a reader that has stopped reading', () => {
  it('loses what is above the bound, and is told how many lines that were', async () => {
    using pipe = createFullPipe(join(directory, 'pipe'));
    const { descriptor } = pipe;
    const sink = await openPinoSink({ format: 'json', colour: false, descriptor, maxWaitingBytes: 1000 });
    const lines = Array.from({ length: 100 }, (_, index) => ({ ...line, message: `line ${index}.` }));
    for (const each of lines) sink.write(each);
    await expect.poll(pipe.read).toContain('"dropped":');
    const read = pipe.read();
    const kept = lines.filter(({ message }) => read.includes(message)).length;
    expect(kept).toBeGreaterThan(0);
    expect(read).toContain(`"dropped":${lines.length - kept},`);
  });
});

it.skipIf(!existsSync('/dev/full'))('reports once that a file cannot be written (needs /dev/full)', async () => {
  const errors: Error[] = [];
  const sink = await openPinoSink({
    format: 'json',
    colour: false,
    descriptor: '/dev/full',
    onError: (error) => errors.push(error),
  });
  sink.write(line);
  await vi.waitFor(() => expect(errors).toHaveLength(1), { timeout: 20_000 });
  sink.write(line);
  await sink.drain();
  expect(errors).toEqual([expect.objectContaining({ code: 'ENOSPC' })]);
});
