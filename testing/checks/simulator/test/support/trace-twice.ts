import { expect } from 'vitest';
import { runSeed } from '../../src/run/run-seed.ts';
import { configurationOf } from '../../src/setup/draw-configuration.ts';
import type { SubjectType } from '../../src/subjects/subject.ts';

/** Expects a seed to pass twice with the same trace, which has every message in it. */
export async function expectSameTraceTwice(seed: number, subject?: SubjectType): Promise<void> {
  const command = `npm run sim -- --seed ${seed}${subject === undefined ? '' : ` --subject ${subject}`} --messages`;
  const trace = async () => {
    const lines: string[] = [];
    const configuration = configurationOf(seed, subject);
    const { digest, violation } = await runSeed(seed, {
      configuration,
      print: (line) => lines.push(line),
      messages: true,
    });
    expect(violation, command).toBeUndefined();
    return { text: lines.join('\n'), digest };
  };
  const [first, second] = [await trace(), await trace()];
  expect(first.text.length, command).toBeGreaterThan(20_000);
  expect(second.text === first.text, command).toBe(true);
  expect(second.digest, command).toBe(first.digest);
}
