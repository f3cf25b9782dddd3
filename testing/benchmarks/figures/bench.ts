import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { isDeepStrictEqual, parseArgs } from 'node:util';
import { runProgram } from '@streambus-testing/harness';
import { readRow, renderTable } from '../src/figures/render.ts';
import { publishedFile, type Results, readResults, writeResults } from '../src/figures/results.ts';
import { type PartName, partNames, standaloneParts } from '../src/figures/run/parts.ts';
import { runPart } from '../src/figures/run/run-part.ts';
import { tables } from '../src/figures/tables.ts';
import { becomesIdle, describeMachine } from '../src/machine.ts';
import { OptionError, readParts } from '../src/options.ts';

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
const initial = openResults();
const pending = readParts('only', values.only, partNames).filter(
  (name) => !(values.resume && initial.parts[name]?.isComplete),
);

const interruption = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interruption.abort());
const completed = new Set<PartName>();
for (const [index, name] of pending.entries()) {
  // Otherwise this part's syncs would wait for what the previous one wrote.
  await runProgram('sync', []);
  if (!values.quick && !(await becomesIdle(15))) {
    console.error('The machine is busy. Stop other programs first.');
    break;
  }
  if (interruption.signal.aborted) break;
  if (index === 0) writeResults(file, initial);
  console.log(`\n${name} begins`);
  const startMs = performance.now();
  if (await runPart(name, file, interruption.signal)) completed.add(name);
  console.log(
    `${name} has ${completed.has(name) ? 'completed' : 'failed'} after ${Math.round((performance.now() - startMs) / 1000)} s`,
  );
}

if (completed.size > 0 || pending.length === 0) {
  const results = readResults(file);
  const measured = Object.values(tables).filter(({ rows }) =>
    rows.some((row) => readRow(results, row).ours.length > 0),
  );
  for (const table of measured) console.log(`\n${table.title}\n${renderTable(results, table)}`);
  console.log(`\n${file}`);
}
const missing = pending.filter((name) => !completed.has(name));
if (missing.length > 0) {
  console.error(`Some parts have not completed. Repeat them with --only ${missing.join()}`);
  process.exitCode = 1;
}

function openResults(): Results {
  const empty = { isQuick: values.quick, machine: describeMachine(), parts: {} };
  const keepsParts = values.resume || values.only !== undefined;
  if (!keepsParts || !existsSync(file)) return empty;
  const earlier = readResults(file);
  const isStandalone = values.only?.split(',').every((name) => standaloneParts.has(name));
  const { machine } = isStandalone ? earlier : empty;
  if (isDeepStrictEqual({ ...earlier, parts: {} }, { ...empty, machine })) return earlier;
  throw new OptionError(`${file} is from another machine or a quick run; measure all parts, or use --out`);
}
