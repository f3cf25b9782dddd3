/**
 * Prints, as one line of JSON, all that a version of the client shows of a queue and of one job.
 *
 * node job-reader.ts BOOTSTRAP QUEUE JOB CLIENT_MODULE
 */
const [bootstrap = '', name = '', id = '', client = '@streambus/client'] = process.argv.slice(2);
const { connect }: typeof import('@streambus/client') = await import(client);
const cluster = connect(bootstrap);
const queue = cluster.queue(name);
const listed: string[] = [];
for (const state of ['waiting', 'active', 'delayed', 'failed'] as const)
  for await (const job of queue.jobs(state)) listed.push(job.id);
const state = (await queue.get(id))?.state ?? 'missing';
console.log(JSON.stringify({ state, listed, counts: await queue.counts(), cancel: await queue.cancel(id) }));
await cluster.close();
