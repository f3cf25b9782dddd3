import { parseArgs } from 'node:util';
import { findCheckout } from '../src/cluster/start.ts';
import { printPart } from '../src/figures/run/print-part.ts';
import { measure, usualPlan } from '../src/idle/measure.ts';
import { printMachine } from '../src/machine.ts';
import { readInteger, readNumber } from '../src/options.ts';

/** The CPU time of an idle cluster, beside NATS. */
const { values } = parseArgs({
  options: {
    checkout: { type: 'string', multiple: true, default: [] },
    rounds: { type: 'string', default: `${usualPlan.rounds}` },
    'settle-seconds': { type: 'string', default: `${usualPlan.settleSeconds}` },
    quick: { type: 'boolean', default: false },
  },
});
const plan = {
  checkouts: values.checkout.map(findCheckout),
  rounds: readInteger('rounds', values.rounds, 1, 100),
  settleSeconds: readNumber('settle-seconds', values['settle-seconds'], 0),
};
const layout = {
  titles: { 'idle-cluster': 'Three idle servers with 12 partitions' },
  headings: { percentOfCore: '% of a core' },
};

printMachine();
await printPart((context) => measure(context, plan), layout, values.quick);
