/**
 * A worker of a job queue as a process of its own, to be stopped and killed. It prints `started` when it can be stopped,
 * and `EVENT JOB ATTEMPT TIME PID PROGRESS` when a handler has `began`, `saved`, `held`, `threw` or `succeeded`. The
 * result of a job is `TIME PID` of its `succeeded`.
 *
 * node job-worker.ts BOOTSTRAP QUEUE [CONCURRENCY] [CLIENT_MODULE]
 */
import { writeSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { type JobPlan, queueOptions } from './job-plan.ts';

const holdMs = 100;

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
const { connect, RetryAfter }: typeof import('@streambus/client') = await import(client);
const cluster = connect(bootstrap);
// A close that a broker's outage cuts short is part of the test.
process.once('SIGTERM', () => void cluster.close({ timeoutMs: 10_000 }).catch(() => {}));
print('started');

void cluster
  .queue<JobPlan>(name, queueOptions)
  .work({ concurrency: Number(concurrency), onError() {} }, async (job, context) => {
    const { id, data, attempt } = job;
    let progress = Number(job.progress ?? 0);
    const report = (event: string): string => {
      const stamp = `${Date.now()} ${process.pid}`;
      print(`${event} ${id} ${attempt} ${stamp} ${progress}`);
      return stamp;
    };
    report('began');
    if (data.isPoison) process.kill(process.pid, 'SIGKILL');
    if (data.savesProgress) {
      await context.saveProgress(progress + 1).catch((thrown: unknown) => {
        report('threw');
        throw thrown;
      });
      progress++;
      report('saved');
    }
    if (data.hold !== undefined && progress === 1) {
      report('held');
      throw new RetryAfter(holdMs, { hold: data.hold });
    }
    if (data.workMs > 0) await setTimeout(data.workMs);
    const stamp = report(attempt <= data.failures ? 'threw' : 'succeeded');
    if (attempt <= data.failures) throw new Error(`attempt ${attempt} of ${id}`);
    return stamp;
  });
