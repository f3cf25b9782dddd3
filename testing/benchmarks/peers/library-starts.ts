import { startBroker } from 'streambus';

/**
 * Starts brokers in one process, one after the other, as the tests of an application do. Prints for each the elapsed and the CPU time until a record
 * is acknowledged, in milliseconds.
 *
 *   library-starts STARTS
 */
const starts = Number(process.argv[2]);
for (let start = 0; start < starts; start++) {
  const startedMs = performance.now();
  const before = process.cpuUsage();
  await using broker = await startBroker();
  const topic = await broker.topic();
  await topic.send('a record');
  const { user, system } = process.cpuUsage(before);
  console.log(JSON.stringify({ elapsedMs: performance.now() - startedMs, processorMs: (user + system) / 1000 }));
}
