import { type RunningCluster, startBroker, startCluster, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { examplesWithBroker, examplesWithCluster } from '../src/index.ts';

// kafkajs passes a negative delay to setTimeout, and Node warns of that once per process.
beforeAll(() => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  return () => {
    const others = warn.mock.calls.filter(([, type]) => String(type) !== 'TimeoutNegativeWarning');
    warn.mockRestore();
    expect(others).toEqual([]);
  };
});

describe('with one broker', () => {
  let broker: TestBroker;
  beforeAll(async () => {
    broker = await startBroker();
  });
  afterAll(() => broker?.close());

  for (const { title, passes, fails } of examplesWithBroker) {
    test(title, () => passes(broker));
    test(`finds the bug: ${title}`, () => expect(fails(broker)).rejects.toMatchObject({ name: 'AssertionError' }));
  }
});

describe('with three brokers', () => {
  let cluster: RunningCluster;
  beforeAll(async () => {
    cluster = await startCluster();
  });
  afterAll(() => cluster?.close());

  for (const { title, passes, fails } of examplesWithCluster) {
    test(title, () => passes(cluster));
    test(`finds the bug: ${title}`, () => expect(fails(cluster)).rejects.toMatchObject({ name: 'AssertionError' }));
  }
});
