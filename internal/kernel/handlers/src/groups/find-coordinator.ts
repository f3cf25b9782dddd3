import type { CoordinatorTopic } from '@streambus/coordination';
import { apis, type ErrorName, errorCode, type FindCoordinatorResponseInput } from '@streambus/kafka';
import { reportIfProgrammingError } from '@streambus/runtime';
import { clusterResource } from '@streambus/security';
import type { Handler, RequestContext } from '@streambus/server';
import { hasManagedGroups, transactionsRefusal } from '../cluster/features.ts';
import { brokerEndpoint } from '../responses/broker-endpoint.ts';
import type { BrokerServices } from '../services/services.ts';
import { parseSharePartition } from './share-partition-key.ts';

type Services = Pick<
  BrokerServices,
  | 'authorizer'
  | 'config'
  | 'logger'
  | 'store'
  | 'elections'
  | 'isolation'
  | 'coordinator'
  | 'offsetsTopic'
  | 'shareStates'
  | 'shareStateTopic'
  | 'transactions'
  | 'transactionsTopic'
>;

type Coordinator = NonNullable<FindCoordinatorResponseInput['coordinators']>[number];

const groupKeyType = 0;
const transactionKeyType = 1;
const shareKeyType = 2;

/** Returns the coordinator of a group, a transactional id or a share state: the leader of its partition of the internal topic. */
export function findCoordinatorHandler(services: Services): Handler<typeof apis.findCoordinator> {
  return {
    api: apis.findCoordinator,
    async handle(request, context) {
      const keys = context.apiVersion >= 4 ? request.coordinatorKeys : [request.key];
      const refusals = keys.map((key) => refusalOf(services, context, request.keyType, key));
      // An unauthorized client must not make the broker create a topic.
      const problem = refusals.includes(undefined) ? await prepare(services, request.keyType) : 'NONE';
      await services.elections.settled();
      const coordinators = keys.map((key, index) =>
        find(services, context, request.keyType, key, refusals[index] ?? problem),
      );
      const isUnconfirmed = services.isolation?.isUnconfirmed === true;
      const [first] = coordinators;
      if (context.apiVersion >= 4 || first === undefined) return { coordinators, isUnconfirmed };
      const { errorCode: code, errorMessage, nodeId, host, port } = first;
      return { errorCode: code, errorMessage, nodeId, host, port, isUnconfirmed };
    },
  };
}

function refusalOf(
  { authorizer }: Services,
  context: RequestContext,
  keyType: number,
  key: string,
): ErrorName | undefined {
  const check = (isAllowed: boolean, error: ErrorName): ErrorName | undefined => (isAllowed ? undefined : error);
  switch (keyType) {
    case groupKeyType:
      return check(authorizer.allows(context, 'describe', 'group', key), 'GROUP_AUTHORIZATION_FAILED');
    case transactionKeyType:
      return check(
        authorizer.allows(context, 'describe', 'transactionalId', key),
        'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
      );
    case shareKeyType:
      return check(
        authorizer.allows(context, 'clusterAction', 'cluster', clusterResource),
        'CLUSTER_AUTHORIZATION_FAILED',
      );
    default:
      return undefined;
  }
}

async function prepare(services: Services, keyType: number): Promise<ErrorName> {
  const topic = topicOf(services, keyType);
  if (topic === undefined) return 'INVALID_REQUEST';
  const refusal = keyType === transactionKeyType ? transactionsRefusal(services.store.state) : undefined;
  if (refusal !== undefined) return refusal;
  try {
    await topic.ensure();
    return 'NONE';
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    services.logger.warn({ err: thrown, keyType }, 'cannot create the topic of a coordinator');
    // As in Kafka, use this error whatever the cause: the lack of brokers may be temporary, and clients retry no other
    // error.
    return 'COORDINATOR_NOT_AVAILABLE';
  }
}

function topicOf(services: Services, keyType: number): CoordinatorTopic | undefined {
  switch (keyType) {
    case groupKeyType:
      return services.offsetsTopic;
    case transactionKeyType:
      return services.transactionsTopic;
    case shareKeyType:
      return hasManagedGroups(services.store.state) ? services.shareStateTopic : undefined;
    default:
      return undefined;
  }
}

/** Undefined for an invalid key. */
function partitionFor({ coordinator, shareStates, transactions }: Services, keyType: number, key: string) {
  if (keyType === transactionKeyType) return transactions.partitionFor(key);
  if (keyType !== shareKeyType) return coordinator.partitionFor(key);
  const state = parseSharePartition(key);
  return state && shareStates.partitionFor(state);
}

function find(
  services: Services,
  context: RequestContext,
  keyType: number,
  key: string,
  problem: ErrorName,
): Coordinator {
  const { brokers } = services.store.state;
  const partition = partitionFor(services, keyType, key);
  const leader =
    problem === 'NONE' && partition !== undefined ? topicOf(services, keyType)?.leaderOf(partition) : undefined;
  const broker = leader === undefined ? undefined : brokers.get(leader);
  const endpoint = broker && brokerEndpoint(services, context, broker);
  if (endpoint === undefined) {
    const refusal = partition === undefined ? 'INVALID_REQUEST' : 'COORDINATOR_NOT_AVAILABLE';
    const error = problem === 'NONE' ? refusal : problem;
    return { key, nodeId: -1, host: '', port: -1, errorCode: errorCode(error), errorMessage: null };
  }
  const { nodeId, host, port } = endpoint;
  return { key, nodeId, host, port, errorCode: errorCode('NONE'), errorMessage: null };
}
