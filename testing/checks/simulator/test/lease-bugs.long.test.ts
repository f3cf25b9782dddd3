import { firstSeed } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { runLeaseSwarm } from '../src/leases/lease-swarm.ts';
import { leaseBugs } from '../src/plant/lease-bugs.ts';

const textOf = ({ way, message }: { way: string; message: string }): string => `${way}: ${message}`;

it.each(Object.entries(leaseBugs).map(([name, bug]) => ({ name, ...bug })))(
  'the simulation of leases and delays finds $name: $what',
  async ({ name, shows }) => {
    const range = { from: firstSeed, seeds: 500, maxMs: Number.POSITIVE_INFINITY, workers: 1 };
    const { failed, seeds } = await runLeaseSwarm({
      ...range,
      planted: name,
      stopAtFirst: false,
      isEnough: (sofar) => sofar.map(textOf).some((text) => shows.test(text)),
    });
    const messages = failed.map(textOf);
    console.log(`${name}: within ${seeds} seeds: ${messages.join('; ')}`);
    expect(messages, `TEST_SEED=${firstSeed}`).toContainEqual(expect.stringMatching(shows));
  },
);
