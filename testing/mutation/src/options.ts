import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { usageError } from './subject.ts';

const usage = `usage: npm run mutate -- PACKAGE|PATH... [OPTIONS]

  --part K/N        one of N samples that together have all mutants
  --match REGEXP    mutants whose name matches, ignoring case
  --only survivors  what has survived earlier runs; keeps their other results
  --only untried    what no earlier run has tried
  --report          print the results of earlier runs, and run nothing
  --tests REGEXP    use only the test files whose path matches
  --budget SECONDS  give up on a mutant after tests with this much CPU time
  --minutes N       try no further mutant after this time
  --workers N       default: the number of cores
  --min PERCENT     exit with 1 if fewer mutants are caught`;

export interface Options {
  readonly paths: readonly string[];
  readonly part: { readonly index: number; readonly count: number };
  readonly match: RegExp;
  readonly only: 'survivors' | 'untried' | undefined;
  readonly report: boolean;
  readonly tests: RegExp | undefined;
  readonly budgetSeconds: number | undefined;
  readonly minutes: number | undefined;
  readonly workers: number;
  readonly minPercent: number;
}

export function readOptions(): Options {
  try {
    return parseOptions();
  } catch (error) {
    return usageError(`${(error as Error).message}\n\n${usage}`);
  }
}

function parseOptions(): Options {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean', default: false }] as const;
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      part: text,
      match: text,
      only: text,
      tests: text,
      budget: text,
      minutes: text,
      workers: text,
      min: text,
      report: flag,
      help: flag,
    },
  });
  if (values.help) {
    console.log(usage);
    process.exit(0);
  }
  if (positionals.length === 0) throw new Error('name a package, or files of one');
  const { only, part = '1/1' } = values;
  const [, number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(part)?.map(Number) ?? [];
  if (number < 1 || number > count) throw new Error(`--part is ${part}; it must be K/N, with K from 1 to N`);
  if (only !== undefined && only !== 'survivors' && only !== 'untried') {
    throw new Error(`--only is ${only}; it must be survivors or untried`);
  }
  const positive = (name: 'budget' | 'minutes' | 'workers' | 'min'): number | undefined => {
    if (values[name] === undefined) return undefined;
    if (!(Number(values[name]) > 0)) throw new Error(`--${name} is ${values[name]}; it must be a number above 0`);
    return Number(values[name]);
  };
  return {
    paths: positionals,
    part: { index: number - 1, count },
    match: new RegExp(values.match ?? '', 'i'),
    only,
    report: values.report,
    tests: values.tests === undefined ? undefined : new RegExp(values.tests),
    budgetSeconds: positive('budget'),
    minutes: positive('minutes'),
    workers: Math.ceil(positive('workers') ?? availableParallelism()),
    minPercent: positive('min') ?? 0,
  };
}
