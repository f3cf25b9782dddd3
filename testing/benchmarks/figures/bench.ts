import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { runProgram } from '@streambus-testing/harness';
import { readRow, renderTable } from '../src/figures/render.ts';
import { publishedFile, readResults } from '../src/figures/results.ts';
import { openDraft } from '../src/figures/run/draft.ts';
import { partNames } from '../src/figures/run/parts.ts';
import { runPart } from '../src/figures/run/run-part.ts';
import { tables } from '../src/figures/tables.ts';
import { becomesIdle, describeMachine, findDiskProblem, printMachine } from '../src/machine.ts';
import { OptionError, readParts } from '../src/options.ts';
import { stopSignals } from '../src/stop-signals.ts';

/** Measures the figures that the documentation shows. */
const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    resume: { type: 'boolean', default: false },
    quick: { type: 'boolean', default: false },
    out: { type: 'string' },
  },
});
if (values.quick && values.out !== undefined)
  throw new OptionError('--quick always writes a temporary file; leave out --out');
const file = values.quick ? join(tmpdir(), 'streambus-figures-quick.json') : resolve(values.out ?? publishedFile);
const diskProblem = values.quick ? undefined : findDiskProblem();
if (diskProblem !== undefined) throw new OptionError(diskProblem);
const draft = openDraft(file, {
  only: values.only === undefined ? undefined : readParts('only', values.only, partNames),
  resumes: values.resume,
  isQuick: values.quick,
  machine: describeMachine(),
});
const { pending } = draft;

printMachine();
const interruption = new AbortController();
for (const signal of stopSignals) process.on(signal, () => interruption.abort());
for (const [index, name] of pending.entries()) {
  // Otherwise this part's syncs would wait for what the previous one wrote.
  await runProgram('sync', []);
  if (!values.quick && !(await becomesIdle(15))) {
    console.error('The machine is busy. Stop other programs first.');
    break;
  }
  if (interruption.signal.aborted) break;
  if (index === 0) draft.begin();
  console.log(`\n${name} begins`);
  const startMs = performance.now();
  const isComplete = await runPart(name, draft.file, interruption.signal);
  console.log(
    `${name} has ${isComplete ? 'completed' : 'failed'} after ${Math.round((performance.now() - startMs) / 1000)} s`,
  );
}

if (draft.finish()) {
  const results = readResults(file);
  const measured = Object.values(tables).filter(({ rows }) =>
    rows.some((row) => readRow(results, row).ours.length > 0),
  );
  for (const table of measured) console.log(`\n${table.title}\n${renderTable(results, table)}`);
  console.log(`\n${file}`);
} else {
  console.error(`Not all parts have completed. ${existsSync(draft.file) ? `--resume continues ${draft.file}` : ''}`);
  process.exitCode = 1;
}
