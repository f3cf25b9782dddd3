import { connect } from '@streambus/client';
import { apiRoutes } from '@streambus/console';
import { type Logger, silentLogger } from '@streambus/runtime';
import { useBroker } from '@streambus-testing/broker';
import { expect, it, onTestFinished, vi } from 'vitest';
import { callApi } from './console-client.ts';

const warn = vi.fn<Logger['warn']>();
const logger: Logger = { ...silentLogger, warn, child: () => logger };
const test = useBroker({ config: { adminListen: { host: '127.0.0.1', port: 0 } }, logger });

it('announces the default order of failed jobs only with upgrade notices', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  await using cluster = connect(test.broker.bootstrap);
  const mails = cluster.queue<string>('mails', { attempts: 1, partitions: 1 });
  mails.work({ onError() {} }, () => Promise.reject(new Error('down')));
  for (const name of ['ann', 'bob']) await mails.add(name);
  await expect.poll(() => mails.counts()).toMatchObject({ failed: 2 });
  for (const notices of [0, 1]) {
    vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', String(notices));
    await callApi(test.broker, apiRoutes.queues.jobs, { names: { queue: 'mails' }, query: { state: 'failed' } });
    expect(warn.mock.calls.filter(([fields]) => fields['code'] === 'SB_JOB_ORDER')).toHaveLength(notices);
  }
});
