import { exportUsers, manageMirrors, mirrorActions } from '@streambus/broker-api';
import { errorCode } from '@streambus/kafka';
import { declareMetric, type MetricFamily, secondsPerMs } from '@streambus/runtime';
import { clusterResource } from '@streambus/security';
import { defineApi, definePeerApi, type ServiceApi, type ServiceDefinition } from '@streambus/service';
import { auditedExports } from './kinds/audited-exports.ts';
import type { MirrorService } from './mirror-service.ts';
import type { MirrorSample } from './ports/dependencies.ts';

/** The permission on the cluster that each client action needs. */
const operations = {
  list: 'describe',
  create: 'alter',
  alter: 'alter',
  pause: 'alter',
  resume: 'alter',
  stop: 'alter',
} as const;

const isClientAction = (action: string | undefined): action is keyof typeof operations =>
  action !== undefined && Object.hasOwn(operations, action);

const manageMirrorsApi: ServiceApi<MirrorService> = defineApi({
  api: manageMirrors,
  permissions: ['describe cluster', 'alter cluster'],
  audit: {
    action: 'manage mirror',
    changesOf({ action: code, name, topics, acceptLoss }, { errorCode, errorMessage, mirrors }) {
      const action = mirrorActions[code];
      if (action === 'list' || action === 'report') return [];
      const stop = action === 'stop' && { acceptLoss, isStopped: mirrors?.[0]?.isStopped === true };
      return [{ fields: { action, mirror: name, topics, ...stop }, errorCode, errorMessage }];
    },
  },
  async handle(request, { allows, client, load }) {
    const action = mirrorActions[request.action];
    if (!isClientAction(action)) {
      const errorMessage = `there is no action ${request.action}`;
      return { errorCode: errorCode('INVALID_REQUEST'), errorMessage, mirrors: [] };
    }
    if (!allows(operations[action], 'cluster', clusterResource))
      return { errorCode: errorCode('CLUSTER_AUTHORIZATION_FAILED'), mirrors: [] };
    return (await load()).requests.respond(request, client.apiVersion);
  },
});

const exportUsersApi: ServiceApi<MirrorService> = defineApi({
  api: exportUsers,
  permissions: ['clusterAction cluster', 'alter cluster'],
  audit: { action: 'export users', changesOf: (_request, response) => auditedExports.get(response) ?? [] },
  handle: async (request, call) => (await import('./kinds/export-users.ts')).respondWithUsers(request, call),
});

/** Copies topics and all other state from a source cluster, with equal offsets. */
export const mirror: ServiceDefinition<MirrorService> = {
  name: 'mirror',
  logger: 'requests',
  isNeeded: ({ resourceConfigs }) => resourceConfigs.mirror.size > 0,
  start: async (context) => (await import('./start-mirrors.ts')).startMirrors(context),
  apis: [manageMirrorsApi, exportUsersApi],
  peerApis: [definePeerApi(manageMirrors, ({ peerHandler }) => peerHandler)],
  metrics: (service) => mirrorMetrics(() => service?.samples ?? []),
};

function mirrorMetrics(mirrors: () => readonly MirrorSample[]): readonly MetricFamily[] {
  const labels = ['mirror'] as const;
  const each = (read: (sample: MirrorSample) => number | undefined) => () =>
    mirrors().flatMap((sample) => {
      const value = read(sample);
      return value === undefined ? [] : [{ labels: [sample.mirror], value }];
    });
  return [
    declareMetric({
      type: 'gauge',
      name: 'streambus_mirror_lag_records',
      help: 'Records of the source cluster that this broker has to copy for a mirror. Absent instead of 0 while the source of a partition is silent.',
      labels,
      source: each(({ lagRecords }) => lagRecords),
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_mirror_lag_seconds',
      help: 'The longest time since the source confirmed that a partition led by this broker is completely copied; 0 if all are, as of the last 5 s.',
      labels,
      source: each(({ lagMs }) => lagMs * secondsPerMs),
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_mirror_failed_partitions',
      help: 'Partitions led by this broker that a mirror cannot copy. "streambus mirror status" has the reasons.',
      labels,
      source: each(({ failedPartitions }) => failedPartitions),
    }),
    declareMetric({
      type: 'counter',
      name: 'streambus_mirror_copied_bytes_total',
      help: 'Bytes of records that this broker has copied for a mirror.',
      labels,
      source: each(({ copiedBytes }) => copiedBytes),
    }),
  ];
}
