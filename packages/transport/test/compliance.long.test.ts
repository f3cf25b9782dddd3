import { createNodeNetwork, createNodeTls, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { firstSeed as seed } from '@streambus/runtime/seeds';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { transportCompliance } from '@streambus/transport/testing';
import { describe, expect, it } from 'vitest';
import { hubContext, networkContext } from './support/compliance-contexts.ts';

describe.each([
  ['createTransport, over TCP', () => networkContext(nodeClock, nodeRandom, createNodeNetwork())],
  ['createTransport, over TLS', () => networkContext(nodeClock, nodeRandom, createNodeNetwork(), createNodeTls())],
  ['createMemoryTransportHub, on the real clock', () => hubContext({ clock: nodeClock })],
])('%s', (_, createContext) => {
  it.each(transportCompliance)('$name', ({ run }) => run(createContext()));
});

describe(`createTransport, over a memory network that splits data at random (TEST_SEED=${seed})`, () => {
  it.each(transportCompliance)('$name', async ({ run }) => {
    const clock = createManualClock();
    const random = createSeededRandom(seed);
    const network = createMemoryNetwork({ clock, random, transitBytes: 4_194_304 });
    await clock.until(run(networkContext(clock, random, network)));
    await clock.settle();
    expect([clock.pendingTimers, network.openEnds]).toEqual([0, 0]);
  });
});
