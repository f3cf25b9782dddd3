import { createManualClock } from '@streambus/runtime/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { toRow } from './rows.ts';
import { type RelayCluster, sendBatch } from './send-batch.ts';

it.each([
  [{}, undefined, 50, '1', 0],
  [{ key: 'k' }, 0, 50, '1', 0],
  [{ partition: 1 }, 1000, 1000, '1', 0],
  [{ key: 'k' }, undefined, 1000, '', 0],
  [{ key: 'k' }, undefined, 1000, '1', 1],
])(
  'sends a record with %j and minDelayMs %s as due in %i ms',
  async (fields, minDelayMs, expectedMs, notices, warnings) => {
    using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', notices);
    onTestFinished(() => void vi.unstubAllEnvs());
    const clock = createManualClock();
    const dueMs = String(clock.wallTimeMs() + 50);
    const rows = ['1', '2'].map((id) => ({
      ...toRow(id, 'postponed', { value: 'x', ...fields }),
      position: id,
      dueMs,
    }));
    const sent: number[] = [];
    const cluster: RelayCluster = {
      queue: vi.fn(),
      admin: {
        config: vi.fn().mockResolvedValue(new Map([['streambus.delay.enable', { value: 'true' }]])),
        topics: vi.fn(),
      },
      async send(_topic, { headers }) {
        sent.push(Number(new Map(headers as [string, string][]).get('streambus.deliver-at')) - clock.wallTimeMs());
      },
    };
    await sendBatch(cluster, rows, { mayContinue: () => true, abort: new AbortController().signal, clock, minDelayMs });
    expect(sent).toEqual([expectedMs, expectedMs]);
    expect(warn.mock.calls).toEqual(
      Array(warnings).fill([expect.stringContaining('minDelayMs'), 'StreamBusWarning', 'SB_OUTBOX_MIN_DELAY']),
    );
  },
);
