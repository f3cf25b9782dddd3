import { firstSeed, seedCount } from '@streambus/runtime/seeds';
import { afterEach, expect, it, vi } from 'vitest';
import { Admissions } from '../../src/enrollment/admissions.ts';
import { Responder } from '../../src/enrollment/responder.ts';
import { Introductions } from '../../src/peers/introductions.ts';
import { runEnrollScenario } from './scenario.ts';

const seeds = seedCount(100);
const seedsPerTest = 10;

async function runSeeds(from: number, end: number): Promise<number> {
  let enrolled = 0;
  for (let seed = from; seed < end; seed++) enrolled += await runEnrollScenario(seed);
  return enrolled;
}

afterEach(() => void vi.restoreAllMocks());

for (let from = firstSeed; from < firstSeed + seeds; from += seedsPerTest) {
  const end = Math.min(from + seedsPerTest, firstSeed + seeds);
  it(`seeds ${from} to ${end - 1}: there is one cluster, and wiped nodes become voters again`, async () => {
    expect(await runSeeds(from, end)).toBeGreaterThan(0);
  });
}

it('finds a planted bug: a member without a leader says that it is new', async () => {
  const { respond } = Responder.prototype;
  vi.spyOn(Responder.prototype, 'respond').mockImplementation(function (this: Responder, request, asker, storage) {
    const response = respond.call(this, request, asker, storage);
    const isLeaderless = response.type === 'wait' && response.reason.includes('knows no leader');
    return isLeaderless ? respond.call(this, request, asker, 'empty') : response;
  });
  await expect(runSeeds(1, 50)).rejects.toThrow(/has started without a majority|entries are lost/);
});

it('finds a planted bug: the leader admits a wiped voter without removing it', async () => {
  let index = 1;
  const { respond } = Admissions.prototype;
  vi.spyOn(Admissions.prototype, 'respond').mockImplementation(function (this: Admissions, request) {
    // Higher ids may be new.
    return request.from <= 3 ? { type: 'admitted', index: ++index, term: 1 } : respond.call(this, request);
  });
  await expect(runSeeds(1, 50)).rejects.toThrow(/entries are lost|is lost|another history|has started/);
});

it('finds a planted bug: a member that has missed a replacement keeps rejecting the new directory', async () => {
  const { receive } = Introductions.prototype;
  vi.spyOn(Introductions.prototype, 'receive').mockImplementation(function (this: Introductions, from, message) {
    if (message.type !== 'introduce') return receive.call(this, from, message);
    const { enrolledAt, ...rest } = message;
    receive.call(this, from, rest);
  });
  await expect(runSeeds(1, 50)).rejects.toThrow('is still pending');
});
