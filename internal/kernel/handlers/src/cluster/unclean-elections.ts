import { describeReplicas, electReplicas } from '@streambus/broker-api';
import { errorCode } from '@streambus/kafka';
import { reportIfProgrammingError, toError } from '@streambus/runtime';
import type { Handler } from '@streambus/server';
import { clusterErrorName } from '../responses/cluster-errors.ts';
import { clusterRefusal } from '../responses/cluster-refusal.ts';
import { type Failure, failure } from '../responses/failure.ts';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'logger' | 'store' | 'replicaPositions'>;

/** Maximum number of partitions per request. Describing a thousand blocks the event loop for a few milliseconds. */
const maxPartitionsPerRequest = 1000;

/** Describes the replicas of partitions on all brokers. */
export function describeReplicasHandler(services: Services): Handler<typeof describeReplicas> {
  return {
    api: describeReplicas,
    async handle({ topics }, context) {
      const refusal = clusterRefusal(services, context, 'describe');
      if (refusal !== undefined) return { ...refusal, replicas: [] };
      const count = topics.reduce((sum, { partitions }) => sum + partitions.length, 0);
      if (count > maxPartitionsPerRequest) return { ...tooMany(count), replicas: [] };
      return {
        errorCode: errorCode('NONE'),
        errorMessage: null,
        replicas: await services.replicaPositions.describe(topics),
      };
    },
  };
}

/** Elects named replicas as leaders of partitions without a leader. */
export function electReplicasHandler(services: Services): Handler<typeof electReplicas> {
  return {
    api: electReplicas,
    async handle({ partitions }, context) {
      const { store, logger } = services;
      const refusal = clusterRefusal(services, context, 'alter');
      if (refusal !== undefined) return { ...refusal, partitions: [] };
      if (partitions.length > maxPartitionsPerRequest) return { ...tooMany(partitions.length), partitions: [] };
      try {
        const { elections } = await store.electUncleanLeaders({
          partitions: partitions.map(({ topic: name, partition, brokerId: leader }) => ({ name, partition, leader })),
        });
        const elected = elections.filter(({ outcome }) => outcome === 'elected').length;
        const fields = { client: context.remoteAddress.host, partitions: elected };
        if (elected > 0)
          logger.warn(
            fields,
            'unclean leader election on request of an operator: the new leaders may lack acknowledged records',
          );
        return {
          errorCode: errorCode('NONE'),
          errorMessage: null,
          partitions: elections.map(({ name: topic, partition, outcome }) => ({ topic, partition, outcome })),
        };
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        const error = toError(thrown);
        return { ...failure(clusterErrorName(error), error.message), partitions: [] };
      }
    },
  };
}

function tooMany(count: number): Failure {
  const message = `the request names ${count} partitions; one may name at most ${maxPartitionsPerRequest}`;
  return failure('INVALID_REQUEST', message);
}
