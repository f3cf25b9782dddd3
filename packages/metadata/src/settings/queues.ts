import type { ConfigValues } from '../state/state.ts';

/** Whether a topic is a job queue. */
export function isQueue(configs: ConfigValues): boolean {
  return configs.get('streambus.queue.enable')?.trim().toLowerCase() === 'true';
}
