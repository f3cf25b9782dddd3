import { isFull } from '@streambus/runtime/seeds';
import {
  createManualClock,
  createMemoryNetwork,
  createMemoryTls,
  createSeededRandom,
} from '@streambus/runtime/testing';
import { transportCompliance } from '@streambus/transport/testing';
import { describe, expect, it } from 'vitest';
import { hubContext, networkContext } from './support/compliance-contexts.ts';

const costly = /1000 of them at once|a sender that waits for onRoom|a flood of sends/;
const cases = transportCompliance.filter(({ name }) => isFull() || !costly.test(name));

describe('createMemoryTransportHub, with delays of up to 5 ms', () => {
  it.each(cases)('$name', async ({ run }) => {
    const clock = createManualClock();
    await clock.until(run(hubContext({ clock, random: createSeededRandom(5), maxDelayMs: 5 })));
    expect(clock.pendingTimers).toBe(0);
  });
});

describe('createTransport, over TLS in memory', () => {
  it.each(cases)('$name', async ({ run }) => {
    const clock = createManualClock();
    const random = createSeededRandom(11);
    const network = createMemoryNetwork({ clock, random, transitBytes: 4_194_304 });
    await clock.until(run(networkContext(clock, random, network, createMemoryTls({ clock }))));
    await clock.settle();
    expect([clock.pendingTimers, network.openEnds]).toEqual([0, 0]);
  });
});
