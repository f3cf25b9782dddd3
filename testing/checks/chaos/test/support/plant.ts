import { plantBug } from '@streambus-testing/harness';
import { brokerBugs } from './broker-bugs.ts';

const bug = new URL(import.meta.url).search.slice(1) as keyof typeof brokerBugs;
for (const edit of brokerBugs[bug]) plantBug(edit);
