import { declareMetric, type MetricFamily } from '@streambus/runtime';
import type { QueueFigures } from './queue-service.ts';

export function queueMetrics(queues: readonly QueueFigures[]): readonly MetricFamily[] {
  const byKey = (of: (queue: QueueFigures) => object) => () =>
    queues.flatMap((queue) => Object.entries(of(queue)).map(([key, value]) => ({ labels: [queue.name, key], value })));
  return [
    declareMetric({
      type: 'gauge',
      name: 'streambus_jobs',
      help: 'Jobs in the partitions that this broker leads, by state: waiting, active, delayed or failed.',
      labels: ['queue', 'state'],
      source: byKey(({ counts }) => counts),
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_jobs_oldest_waiting_seconds',
      help: 'For how long the oldest waiting job of a queue has been due.',
      labels: ['queue'],
      source: () => queues.map(({ name, oldestWaitingMs }) => ({ labels: [name], value: oldestWaitingMs / 1000 })),
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_jobs_paused',
      help: '1 if a queue is paused, otherwise 0.',
      labels: ['queue'],
      source: () => queues.map(({ name, isPaused }) => ({ labels: [name], value: isPaused ? 1 : 0 })),
    }),
    declareMetric({
      type: 'counter',
      name: 'streambus_job_attempts_total',
      help: 'Attempts of jobs, by outcome: completed, retried, or failed for good.',
      labels: ['queue', 'outcome'],
      source: byKey(({ outcomes }) => outcomes),
    }),
  ];
}
