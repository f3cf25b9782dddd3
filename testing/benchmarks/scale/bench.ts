import { parseArgs } from 'node:util';
import { printMachine } from '../src/machine.ts';
import { OptionError, readNumber, readNumbers } from '../src/options.ts';
import { printConnections } from '../src/scale/connections.ts';
import { printFailover } from '../src/scale/failover.ts';
import { printGigabytes } from '../src/scale/gigabytes.ts';
import { printGroups } from '../src/scale/groups.ts';
import { printMembers } from '../src/scale/members.ts';
import { printMetadata } from '../src/scale/metadata.ts';
import { printPartitions } from '../src/scale/partitions.ts';
import { printUsers } from '../src/scale/users.ts';

/** What more of one thing costs: `npm run bench -- scale KIND --sizes 10,100`. */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    sizes: { type: 'string' },
    /** Of the kinds `partitions` (1) and `metadata` (100). */
    brokers: { type: 'string' },
    replicas: { type: 'string', default: '1' },
    written: { type: 'string', default: 'Infinity' },
    /** Of the kind `failover`, the same as its `--sizes`. */
    partitions: { type: 'string', default: '10000' },
  },
});
const kinds: Readonly<
  Record<string, readonly [defaultSizes: string, print: (sizes: readonly number[]) => Promise<void>]>
> = {
  failover: [values.partitions, printFailover],
  partitions: [
    '1000,10000,100000',
    (sizes) =>
      printPartitions(sizes, {
        brokers: readNumber('brokers', values.brokers ?? '1'),
        replicas: readNumber('replicas', values.replicas),
        written: readNumber('written', values.written, 0),
      }),
  ],
  metadata: ['10000,100000,1000000', (sizes) => printMetadata(sizes, readNumber('brokers', values.brokers ?? '100'))],
  connections: ['100,1000,10000', (sizes) => printConnections(sizes, readNumber('brokers', values.brokers ?? '1'))],
  members: ['10,100,1000', printMembers],
  groups: ['10000,100000,1000000', printGroups],
  users: ['2000,20000,200000', async (sizes) => printUsers(sizes)],
  gigabytes: ['1,10,100', printGigabytes],
};
const [name = 'failover'] = positionals;
const kind = kinds[name];
if (kind === undefined)
  throw new OptionError(`there is no kind ${JSON.stringify(name)}; allowed: ${Object.keys(kinds).join(', ')}`);
const sizes = readNumbers('sizes', values.sizes ?? kind[0]);
printMachine();
await kind[1](sizes);
printMachine();
