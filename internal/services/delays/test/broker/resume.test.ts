import { connect } from '@streambus/client';
import { type AdminTransport, resumeSchedule } from '@streambus/client/admin';
import { connectClient, runCommand } from '@streambus-testing/broker';
import { startBroker } from 'streambus/testing';
import { expect, it, onTestFinished, vi } from 'vitest';

/** A daily schedule that has been paused for three days. */
async function pausedSchedule() {
  const broker = await startBroker();
  const cluster = connect(broker.bootstrap);
  onTestFinished(async () => {
    await cluster.close();
    await broker.close();
  });
  const run = (...args: string[]) =>
    runCommand(['schedules', ...args, 'invoices/daily', '--bootstrap', broker.bootstrap], { input: '' });
  const queue = cluster.queue('invoices');
  await queue.schedule('daily', { cron: '0 3 * * *' });
  expect(await run('pause')).toMatchObject({ code: 0 });
  await broker.advanceTime(3 * 86_400_000);
  const sentRuns = async (): Promise<number> => {
    await broker.advanceTime(1);
    return (await queue.counts()).waiting;
  };
  return { broker, run, sentRuns };
}

it.each([
  [[], 0, /^warning: the runs from .* were dropped; --send-missed .*\n$/],
  [['--skip-missed'], 0, /^$/],
  [['--send-missed'], 3, /^$/],
])('schedules resume %j sends %i runs of the pause', async (flags, runs, stderr) => {
  vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { run, sentRuns } = await pausedSchedule();
  expect(await run('resume', ...flags)).toMatchObject({ code: 0, stderr: expect.stringMatching(stderr) });
  expect(await sentRuns()).toBe(runs);
});

it('schedules resume is silent without upgrade notices', async () => {
  const { run } = await pausedSchedule();
  expect(await run('resume')).toMatchObject({ code: 0, stderr: '' });
});

it.each([
  [{ sendMissed: true }, 3, 0],
  [{ sendMissed: false }, 0, 0],
  [undefined, 0, 1],
])('resumeSchedule with %j sends %i runs of the pause', async (options, runs, warnings) => {
  const { broker, sentRuns } = await pausedSchedule();
  await using client = await connectClient(broker.bootstrap);
  const transport: AdminTransport = { call: (_target, api, request) => client.call(api, 0, request as never) };
  using emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  await resumeSchedule(transport, 'invoices/daily', options);
  expect(await sentRuns()).toBe(runs);
  expect(emitWarning.mock.calls.filter(([text]) => String(text).includes('sendMissed'))).toHaveLength(warnings);
});
