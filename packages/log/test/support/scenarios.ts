// See ../traces/README.md.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { isFull } from '@streambus/runtime/seeds';
import { afterAll, expect, it } from 'vitest';
import { Machine, type MachineOptions } from './machine.ts';
import type { Survivors } from './stepped-disk.ts';
import { traceText } from './trace-text.ts';

type Scenario = (machine: Machine) => Promise<void>;

const writesTraces = process.env['LOG_WRITE_TRACES'] === '1';

const allLosses: readonly Survivors[] = [
  { names: 'synced', contents: 'synced' },
  { names: 'current', contents: 'current' },
  { names: 'current', contents: 'synced' },
  { names: 'synced', contents: 'current' },
];
const losses = isFull() ? allLosses : allLosses.slice(0, 1);

async function play(scenario: Scenario, options: MachineOptions): Promise<Machine> {
  const machine = new Machine(options);
  await scenario(machine);
  await machine.finish();
  return machine;
}

/** Returns a function that defines tests whose traces are in `traces/NAME.txt`. */
export function scenariosOf(name: string): (title: string, scenario: Scenario) => void {
  const file = new URL(`../traces/${name}.txt`, import.meta.url);
  const sections = (existsSync(file) ? readFileSync(file, 'utf8') : '').split(/\n(?=# )/);
  const traces = new Map<string, string | undefined>();
  if (writesTraces) afterAll(() => writeFileSync(file, [...traces.values()].filter(Boolean).join('\n')));
  return (title, scenario) => {
    traces.set(
      title,
      sections.find((section) => section.startsWith(`# ${title}\n`)),
    );
    it(title, async () => {
      const { trace, steps, isScripted } = await play(scenario, { losses });
      const text = `# ${title}\n${traceText(trace)}`;
      if (writesTraces) traces.set(title, text);
      expect(text, 'the trace has changed; see test/traces/README.md').toBe(traces.get(title));
      if (!isFull() || isScripted) return;
      for (const code of ['DISK_IO', 'DISK_FULL'] as const) {
        for (let step = 0; step < steps; step++)
          await play(scenario, { losses: allLosses.slice(0, 2), fault: { step, code } });
      }
    });
  };
}
