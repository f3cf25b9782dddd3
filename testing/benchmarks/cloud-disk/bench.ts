import { parseArgs } from 'node:util';
import { measure as measureJobs } from '../src/cloud-disk/jobs.ts';
import { jobSystems, type Plan, recordSystems, systems, usualPlan } from '../src/cloud-disk/plan.ts';
import { measure as measureRecords } from '../src/cloud-disk/records.ts';
import { findCheckout } from '../src/cluster/start.ts';
import { type Layout, printPart } from '../src/figures/run/print-part.ts';
import { printMachine } from '../src/machine.ts';
import { OptionError, readInteger, readNumber, readParts } from '../src/options.ts';

/** Records and jobs beside other systems, on disks whose writes take a millisecond. */
const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    systems: { type: 'string' },
    checkout: { type: 'string', multiple: true, default: [] },
    rounds: { type: 'string', default: `${usualPlan.rounds}` },
    'warm-up-seconds': { type: 'string' },
    quick: { type: 'boolean', default: false },
  },
});
const parts = { records: measureRecords, jobs: measureJobs };
const warmUpSeconds = values['warm-up-seconds'] && readNumber('warm-up-seconds', values['warm-up-seconds']);
const plan: Plan = {
  systems: readParts('systems', values.systems, systems),
  checkouts: values.checkout.map(findCheckout),
  rounds: readInteger('rounds', values.rounds, 1, 100),
  ...(warmUpSeconds && { warmUp: { minSeconds: warmUpSeconds, maxSeconds: warmUpSeconds } }),
};
const partSystems = { records: recordSystems, jobs: jobSystems };
const chosenParts = readParts('only', values.only, ['records', 'jobs']).filter((part) => {
  if (plan.checkouts.length > 0 || partSystems[part].some((name) => plan.systems.includes(name))) return true;
  if (values.only === undefined) return false;
  throw new OptionError(`--systems has no system of the part ${part}; it has: ${partSystems[part].join(', ')}`);
});
const layout: Layout = {
  titles: {
    'cloud-records-12': 'Records with three replicas: 50 callers, 12 partitions',
    'cloud-records-clients': 'Records with three replicas: 50 callers with a client each, 12 partitions',
    'cloud-records-1': 'Records with three replicas: 50 callers, one partition',
    'cloud-records-lone': 'Records with three replicas: one caller',
    'cloud-jobs': 'Jobs on one server: 50 callers',
    'cloud-jobs-lone': 'Jobs on one server: one caller',
  },
  headings: {
    perSecond: 'per second',
    addsPerSecond: 'adds per second',
    p50Ms: 'p50 ms',
    p99Ms: 'p99 ms',
    p50InOverwrites: 'p50 ÷ overwrite',
    deviceWrites: 'device writes',
    cpuUs: 'server CPU µs',
    overwriteMs: 'overwrite ms',
    appendMs: 'append ms',
  },
};

printMachine();
for (const part of chosenParts) await printPart((context) => parts[part](context, plan), layout, values.quick);
