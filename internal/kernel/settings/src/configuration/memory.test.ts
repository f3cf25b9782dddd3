import { getHeapStatistics } from 'node:v8';
import { expect, it } from 'vitest';
import { deduplicationLimitOf, memoryBudgetsOf, memoryShares, roomInBudget } from './memory.ts';
import { resolveConfig } from './resolve.ts';

const mebibyte = 2 ** 20;
const gibibyte = 2 ** 30;

const resolve = (values: Record<string, unknown>, machineBytes?: number) =>
  resolveConfig([{ kind: 'set', values }], machineBytes);

it('leaves a quarter of the memory to the process', () => {
  expect(Object.values(memoryShares).reduce((sum, share) => sum + share)).toBeLessThanOrEqual(3 / 4);
});

it('follows the machine, and shows the values as defaults', () => {
  const { config, entries } = resolve({}, gibibyte);
  expect(config).toMatchObject({
    memoryMaxBytes: gibibyte,
    memoryMaxInflightBytes: config.socketRequestMaxBytes,
    memoryMaxBufferedBytes: 128 * mebibyte,
    tailCacheBytes: 16 * mebibyte,
    jobCacheBytes: 16 * mebibyte,
    logCleanerDedupeBufferSize: 32 * mebibyte,
  });
  expect(entries.find(({ key }) => key === 'tail.cache.bytes')).toMatchObject({ value: '16777216', source: 'default' });
  expect(memoryBudgetsOf(config)).toEqual({
    jobBytes: 128 * mebibyte,
    schemaProcessBytes: 384 * mebibyte,
    schemaBytes: 64 * mebibyte,
    groupBytes: 64 * mebibyte,
    transactionalIdBytes: 32 * mebibyte,
    deduplicationIds: 524_288,
    requestElements: 131_072,
    fetchSessionPartitions: 65_536,
  });
});

it('lowers nothing from 4 GiB on', () => {
  expect(resolve({}, 4 * gibibyte).config).toEqual({ ...resolve({}).config, memoryMaxBytes: 4 * gibibyte });
});

it('divides the machine among its processes', () => {
  expect(resolve({ processes: 4 }, 8 * gibibyte).config.memoryMaxBytes).toBe(2 * gibibyte);
  expect(resolve({ processes: 4, 'memory.max.bytes': 'auto' }, gibibyte / 2).config.memoryMaxBytes).toBe(gibibyte / 4);
});

it('gives jobs job.index.bytes in place of their part', () => {
  expect(memoryBudgetsOf(resolve({ 'job.index.bytes': 512 * mebibyte }, gibibyte).config).jobBytes).toBe(
    512 * mebibyte,
  );
});

it('keeps explicit settings', () => {
  const values = { processes: 2, 'memory.max.bytes': gibibyte, 'tail.cache.bytes': gibibyte };
  expect(resolve(values, 64 * gibibyte).config).toMatchObject({
    memoryMaxBytes: gibibyte,
    tailCacheBytes: gibibyte,
    jobCacheBytes: 16 * mebibyte,
  });
});

it.each([
  [{}, gibibyte, true, 524_288],
  [{}, gibibyte, false, 1_048_576],
  [{}, 16 * gibibyte, false, 10_000_000],
  [{ 'deduplication.max.ids': 3_000_000 }, gibibyte, true, 3_000_000],
  [{ 'deduplication.max.ids': 5 }, gibibyte, false, 5],
])('limits deduplication ids with %j, %i bytes and schemas: %s', (values, bytes, hasSchemas, ids) => {
  expect(deduplicationLimitOf(resolve(values, bytes).config, hasSchemas)).toBe(ids);
});

it('keeps each budget of heap objects below the heap of a large machine', () => {
  const { groupBytes, schemaBytes, transactionalIdBytes } = memoryBudgetsOf({ memoryMaxBytes: 1024 * gibibyte });
  const half = Math.floor(getHeapStatistics().heap_size_limit / 2);
  expect([groupBytes, schemaBytes, transactionalIdBytes]).toEqual([half, half, half]);
});

it('lets one user fill a budget, and leaves room for each further one within the reserve', () => {
  let used = 0;
  const taken = Array.from({ length: 5 }, () => {
    let own = 0;
    for (; roomInBudget(8000, used, own) >= 1; own++) used++;
    return own;
  });
  expect(taken).toEqual([8000, 500, 250, 125, 62]);
});
