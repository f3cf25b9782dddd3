import { type LogFields, StreamBusError } from '@streambus/runtime';
import type { Blemishes } from '../cluster/node-watch.ts';
import type { CreateInvariant } from './invariant.ts';

/**
 * A broker ends its work, could not begin it, or logs an error, only for what was done to its disk. That it cannot begin because the others do not respond
 * is no failure: the operator restarts it.
 */
export const noTroubleWithoutAFault: CreateInvariant = (violated) => ({
  name: 'No Trouble Without a Fault',
  source: 'CONTRIBUTING: an error line is for what a person has to look at',
  onBrokerFailed({ id, blemishes }, error) {
    if (blemishes.errors + blemishes.losses > 0 || (error instanceof StreamBusError && error.retriable)) return;
    violated(`broker ${id} fails: ${error.message}`);
  },
  onErrorLine({ id, blemishes }, message, fields) {
    if (isExcused(blemishes, fields)) return;
    const { err } = fields;
    violated(`broker ${id} says: ${message}${err instanceof Error ? `: ${err.message}` : ''}`);
  },
});

function isExcused({ errors, stalls, losses }: Blemishes, { err, why, waitingFor }: LogFields): boolean {
  if (losses > 0) return true;
  // A leader of the metadata says why it gives up; other lines without an error tell of what no disk can do.
  if (waitingFor !== undefined) return stalls > 0;
  if (err === undefined) return why !== undefined && errors + stalls > 0;
  return err instanceof StreamBusError && (errors > 0 || err.retriable);
}
