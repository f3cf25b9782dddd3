import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { printMachine } from '../src/machine.ts';
import { measureAwaitedSends } from '../src/small-requests/awaited-sends.ts';
import { readPlan } from '../src/small-requests/plan.ts';
import { printAwaitedSends, printSingleBroker } from '../src/small-requests/report.ts';
import { measureSingleBroker } from '../src/small-requests/single-broker.ts';

/** One record per request: one broker beside a flat pipeline and Apache Kafka, and three beside NATS JetStream. */
const plan = readPlan();
await using stack = new AsyncDisposableStack();
// Brokers must not outlive an interrupted run.
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => void stack.disposeAsync().finally(() => process.exit(1)));
const { path: directory } = stack.use(await makeTemporaryDirectory());

printMachine();
const single = await measureSingleBroker(plan, directory, stack);
const awaited = await measureAwaitedSends(plan, directory, stack);
printSingleBroker(plan, single);
printAwaitedSends(plan, awaited);
printMachine();
