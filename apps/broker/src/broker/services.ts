import { backup, type RemoteStorageLink } from '@streambus/backup/service';
import { balancer } from '@streambus/balancer/service';
import { delays } from '@streambus/delays/service';
import { mirror } from '@streambus/mirror/service';
import { budgets } from '@streambus/monitoring';
import { queues } from '@streambus/queues/service';
import { registry } from '@streambus/registry/service';
import type { ServiceDefinition } from '@streambus/service';

/** The services of a broker. They stop in reverse order. */
export function listServices(remote?: RemoteStorageLink): readonly ServiceDefinition[] {
  return [queues, delays, mirror, registry, balancer, backup(remote), budgets];
}
