import { parseArgs } from 'node:util';
import { measure, systems, usualPlan } from '../src/batches/measure.ts';
import { printPart } from '../src/figures/run/print-part.ts';
import { printMachine } from '../src/machine.ts';
import { readNumber, readParts } from '../src/options.ts';

/** Bulk inserts into PostgreSQL from a full queue. */
const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    jobs: { type: 'string', default: `${usualPlan.jobs}` },
    'tuning-jobs': { type: 'string', default: `${usualPlan.tuningJobs}` },
    rounds: { type: 'string', default: `${usualPlan.rounds}` },
  },
});
const plan = {
  systems: readParts('only', values.only, systems),
  jobs: readNumber('jobs', values.jobs),
  tuningJobs: readNumber('tuning-jobs', values['tuning-jobs']),
  rounds: readNumber('rounds', values.rounds),
};
const layout = {
  titles: { batches: `Inserts from a backlog of ${plan.jobs} jobs` },
  headings: {
    perSecond: 'rows/s',
    batch: 'batch',
    concurrency: 'concurrency',
    addsPerSecond: 'adds/s',
    workerUs: 'worker µs/row',
    brokerUs: 'broker µs/row',
    postgresUs: 'PostgreSQL µs/row',
  },
};

printMachine();
await printPart((context) => measure(context, plan), layout, false);
