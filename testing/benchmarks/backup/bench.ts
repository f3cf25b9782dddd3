import { parseArgs } from 'node:util';
import { printCost } from '../src/backup/cost.ts';
import { printOldRecords } from '../src/backup/old-records.ts';
import { printRestore } from '../src/backup/restore.ts';
import { printMachine } from '../src/machine.ts';
import { readNumber, readParts } from '../src/options.ts';

const parts = ['restore', 'cost', 'old-records'] as const;

/** How long a restore takes, what a bucket costs, and what a producer notices of old records: `npm run bench -- backup --only restore --gigabytes 10`. */
const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    gigabytes: { type: 'string', default: '10' },
    /** Of each load of the part `cost`. */
    minutes: { type: 'string', default: '5' },
  },
});
const wanted = readParts('only', values.only, parts);
printMachine();
const gigabytes = readNumber('gigabytes', values.gigabytes);
if (wanted.includes('restore')) await printRestore(gigabytes);
if (wanted.includes('cost')) await printCost(readNumber('minutes', values.minutes));
if (wanted.includes('old-records')) await printOldRecords(gigabytes);
printMachine();
