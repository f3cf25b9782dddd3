import { firstSeed } from '@streambus/runtime/seeds';
import { makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { RegistryFuzzer } from '../src/schemas/fuzz-registry.ts';

it('a broker gives the verdicts of the library on generated schemas and records', async () => {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startBrokerProcess({ dataDir: directory.path });
  const fuzzer = new RegistryFuzzer(broker);
  await fuzzer.prepare();
  const missing = (): string[] =>
    ['produce NONE', 'produce INVALID_RECORD', 'compare 409'].filter(
      (outcome) => ![...fuzzer.counts.keys()].some((counted) => counted.includes(outcome)),
    );
  for (let run = 0; run < 8 || (run < 100 && missing().length > 0); run++)
    expect(await fuzzer.run(firstSeed + run), `TEST_SEED=${firstSeed + run}`).toEqual([]);
  expect(missing(), `TEST_SEED=${firstSeed}`).toEqual([]);
});
