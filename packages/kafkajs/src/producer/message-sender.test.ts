import type { ClusterLink } from '@streambus/client/parts';
import { expect, it } from 'vitest';
import type { Logger } from '../types/logger.ts';
import { MessageSender } from './message-sender.ts';
import { PartitionLogs } from './partition-logs.ts';
import { maxWindowBytes, SendWindow } from './send-window.ts';
import { SizeLimits } from './size-limits.ts';

const half = Buffer.alloc(maxWindowBytes / 2);

it.each([{ trace: half }, { trace: [half] }])('counts headers toward the send window', (headers) => {
  const window = new SendWindow();
  const sender = new MessageSender({
    link: {
      view: { version: 1, topic: () => ({ partitions: [{ leader: 1, replicas: [1], inSync: [1], offline: [] }] }) },
    } as unknown as ClusterLink,
    logger: {} as Logger,
    partitioner: () => 0,
    window,
    logs: new PartitionLogs(),
    limits: new SizeLimits(),
    send: () => new Promise(() => {}),
  });
  void sender.send({ topicMessages: [{ topic: 'orders', messages: [{ value: 'a', headers }] }] });
  expect(window.fits(half.length)).toBe(false);
});
