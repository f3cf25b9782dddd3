import { describeKnownBrokers, manageBrokers, manageUpgrade } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import { idForOutside, idFromOutside, nodeZero, textForOutside } from '@streambus/metadata';
import type { Handler } from '@streambus/server';

/** Fields with a node id, in requests and responses. */
const ids = new Set(['nodeId', 'brokerId', 'leaderId', 'controllerId', 'preferredReadReplica', 'machine']);
/** Mapped in responses only, because a client that fetches as replica 0 is a tool and not a broker. */
const idsOfResponses = new Set([...ids, 'replicaId']);
/** Fields with lists of node ids. */
const idLists = new Set([
  ...['replicas', 'brokerIds', 'replicaNodes', 'isrNodes', 'offlineReplicas', 'from', 'to'],
  ...['eligibleLeaderReplicas', 'lastKnownElr', 'addingReplicas', 'removingReplicas', 'demotedBrokers'],
]);
/** Fields with broker messages that may contain a node id. User text is never changed. */
const messages = new Set(['errorMessage', 'waitsFor', 'reason', 'problem']);

/** Types of configuration resources that are named by a node id. */
const brokerResources: readonly unknown[] = [4, 8];

/** APIs that also name members of the metadata quorum that have never registered. */
const quorumApis: ReadonlySet<number> = new Set(
  [apis.describeQuorum, apis.unregisterBroker, describeKnownBrokers, manageBrokers, manageUpgrade].map(
    ({ key }) => key,
  ),
);

/** Translates the internal id of the broker with `node.id=0`, so that clients see it as 0. */
export function withNodeZero(handler: Handler, store: Pick<MetadataStore, 'state'>): Handler {
  const isAboutQuorum = quorumApis.has(handler.api.key);
  return {
    ...handler,
    handle(request, context) {
      if (!isAboutQuorum && !store.state.brokers.has(nodeZero)) return handler.handle(request, context);
      const response = handler.handle(fromOutside(request) as typeof request, context);
      return response instanceof Promise ? response.then(forOutside) : forOutside(response);
    },
  };
}

function fromOutside(value: unknown): unknown {
  return mapFields(value, (name, field, fields) => {
    if (ids.has(name) && typeof field === 'number') return idFromOutside(field);
    if (idLists.has(name) && Array.isArray(field) && field.includes(0)) return field.map(idFromOutside);
    return field === '0' && namesBroker(name, fields) ? String(nodeZero) : fromOutside(field);
  });
}

function forOutside<Value>(value: Value): Value {
  return mapFields(value, (name, field, fields) => {
    if (idsOfResponses.has(name) && typeof field === 'number') return idForOutside(field);
    if (idLists.has(name) && Array.isArray(field) && field.includes(nodeZero)) return field.map(idForOutside);
    if (typeof field !== 'string') return forOutside(field);
    return messages.has(name) || namesBroker(name, fields) ? textForOutside(field) : field;
  }) as Value;
}

function namesBroker(name: string, fields: Fields): boolean {
  return name === 'resourceName' && brokerResources.includes(fields['resourceType']);
}

type Fields = Readonly<Record<string, unknown>>;

/**
 * Returns the value with changed fields. Responses share objects with the cluster's state, so an object is copied if
 * one of its fields changes. All others keep their identity, class and hidden fields.
 */
function mapFields(value: unknown, change: (name: string, field: unknown, fields: Fields) => unknown): unknown {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
  if (Array.isArray(value)) {
    const items = value.map((item) => mapFields(item, change));
    return items.every((item, index) => item === value[index]) ? value : items;
  }
  const fields = value as Fields;
  let copy: Record<string, unknown> | undefined;
  for (const [name, field] of Object.entries(fields)) {
    // Record batches are bytes or ranges of open files.
    const changed = name === 'records' ? field : change(name, field, fields);
    if (Object.is(changed, field)) continue;
    copy ??= { ...fields };
    copy[name] = changed;
  }
  return copy ?? value;
}
