/**
 * A worker of a job queue as a process of its own, to be stopped and killed. It prints `started` when it can be stopped,
 * and `EVENT JOB ATTEMPT TIME PID` when a handler has `began`, `threw` or `succeeded`.
 *
 * node job-worker.ts BOOTSTRAP QUEUE [CONCURRENCY] [CLIENT_MODULE]
 */
import { writeSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { type JobPlan, queueOptions } from './job-plan.ts';

/** Synchronous, so that SIGKILL loses no line. */
function print(line: string): void {
  for (;;) {
    try {
      writeSync(1, `${line}\n`);
      return;
    } catch (thrown) {
      if ((thrown as NodeJS.ErrnoException).code !== 'EAGAIN') throw thrown;
    }
  }
}

const [bootstrap = '', name = '', concurrency = '10', client = '@streambus/client'] = process.argv.slice(2);
const { connect }: typeof import('@streambus/client') = await import(client);
const cluster = connect(bootstrap);
// A close that a broker's outage cuts short is part of the test.
process.once('SIGTERM', () => void cluster.close({ timeoutMs: 10_000 }).catch(() => {}));
print('started');

void cluster
  .queue<JobPlan>(name, queueOptions)
  .work({ concurrency: Number(concurrency), onError() {} }, async ({ id, data, attempt }) => {
    const report = (event: string): void => print(`${event} ${id} ${attempt} ${Date.now()} ${process.pid}`);
    report('began');
    if (data.isPoison) process.kill(process.pid, 'SIGKILL');
    if (data.workMs > 0) await setTimeout(data.workMs);
    report(attempt <= data.failures ? 'threw' : 'succeeded');
    if (attempt <= data.failures) throw new Error(`attempt ${attempt} of ${id}`);
  });
