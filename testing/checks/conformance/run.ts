// npm run conformance -- kafka FILE|DIRECTORY…: sends recorded requests to fresh brokers, and compares their responses with Apache Kafka's.
import { availableParallelism } from 'node:os';
import { readExpectations } from './src/interactions/expectations.ts';
import { describeBlock } from './src/interactions/report.ts';
import { recordingsIn, runSeveral } from './src/interactions/run-directory.ts';

const [suite, ...paths] = process.argv.slice(2);
if (suite !== 'kafka' || paths.length === 0) {
  console.error('usage: npm run conformance -- kafka FILE|DIRECTORY…');
  process.exit(2);
}
const notServed = new Map<string, number>();
let agreeing = 0;
let counted = 0;
for await (const { file, blocks } of runSeveral(recordingsIn(paths), readExpectations(), 2 * availableParallelism())) {
  const own = blocks.filter(({ verdict }) => verdict.kind !== 'not counted');
  const same = own.filter(({ differences }) => differences.length === 0);
  counted += own.length;
  agreeing += same.length;
  console.log(`${same.length === own.length ? 'same  ' : 'DIFFER'} ${file}: ${same.length} of ${own.length}`);
  for (const block of blocks) {
    const { verdict } = block;
    if (verdict.kind === 'not counted') notServed.set(verdict.subject, (notServed.get(verdict.subject) ?? 0) + 1);
    for (const line of describeBlock(block)) console.log(`  ${line}`);
    if (verdict.kind === 'differs' || verdict.kind === 'agrees though listed') process.exitCode = 1;
  }
}
for (const [subject, blocks] of notServed) console.log(`${blocks} blocks need ${subject}, and are not counted`);
console.log(`${agreeing} of ${counted} blocks agree`);
