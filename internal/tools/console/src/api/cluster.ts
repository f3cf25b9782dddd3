import { describeBalance, findTopics } from '@streambus/broker-api';
import { readMetadata } from '@streambus/client/admin';
import { ConsoleError, requireSuccess } from '../http/console-error.ts';
import type { ConsoleApp, ConsoleContext } from '../http/environment.ts';
import { defineRoute, serve } from '../http/route.ts';
import { describeCluster } from '../operations/describe-cluster.ts';
import { findConsoles } from '../operations/find-consoles.ts';
import { changeSettings, readSettings } from '../operations/settings.ts';
import {
  balance,
  clusterDescription,
  consoleList,
  type ListenerDescription,
  listenerList,
  problemPage,
  problemQuery,
  snippetList,
  snippetQuery,
} from '../schemas/cluster.ts';
import { settingChanges, settingList } from '../schemas/settings.ts';
import { type SnippetTarget, saslMechanisms, snippets } from '../snippets/index.ts';

export const clusterRoutes = {
  describe: defineRoute({
    method: 'GET',
    path: '/cluster',
    result: clusterDescription,
    summary: 'Describes the brokers, and counts partitions with problems.',
  }),
  problems: defineRoute({
    method: 'GET',
    path: '/cluster/problems',
    query: problemQuery,
    result: problemPage,
    summary: 'Lists the partitions that lack a leader or an in-sync replica, those without a leader first.',
  }),
  balance: defineRoute({
    method: 'GET',
    path: '/cluster/balance',
    result: balance,
    summary: 'Lists the partitions that the balancer is moving, and those that would be next.',
  }),
  consoles: defineRoute({
    method: 'GET',
    path: '/consoles',
    result: consoleList,
    summary: 'Lists the consoles of the other brokers. It needs the DescribeConfigs permission on the cluster.',
  }),
  settings: defineRoute({
    method: 'GET',
    path: '/cluster/settings',
    result: settingList,
    summary: 'Reads the settings that were changed for all brokers while they run.',
  }),
  changeSettings: defineRoute({
    method: 'PATCH',
    path: '/cluster/settings',
    body: settingChanges,
    summary: 'Changes settings of all brokers, without a restart.',
  }),
  brokerSettings: defineRoute({
    method: 'GET',
    path: '/brokers/:broker/settings',
    result: settingList,
    summary: 'Reads the settings of a broker, defaults included.',
  }),
  changeBrokerSettings: defineRoute({
    method: 'PATCH',
    path: '/brokers/:broker/settings',
    body: settingChanges,
    summary: 'Changes settings of one broker, without a restart.',
  }),
  listeners: defineRoute({
    method: 'GET',
    path: '/listeners',
    result: listenerList,
    summary: 'Lists the addresses for clients, and what each requires of them.',
  }),
  snippets: defineRoute({
    method: 'GET',
    path: '/snippets',
    query: snippetQuery,
    result: snippetList,
    summary: 'Returns a program for each of several clients that sends a record to a topic and reads it.',
  }),
} as const;

/** Returns the listeners of this broker. A listener for every address of its machine has the host name that the user of the console has used. */
export type DescribeListeners = (
  requestHost: string,
  header: (name: string) => string | undefined,
) => readonly ListenerDescription[];

export function addClusterRoutes(
  app: ConsoleApp,
  clusterId: () => string | undefined,
  describeListeners: DescribeListeners,
): void {
  const listenersOf = (context: ConsoleContext): readonly ListenerDescription[] =>
    describeListeners(hostOf(context), (name) => context.req.header(name));
  serve(app, clusterRoutes.describe, ({ context }) => describeCluster(context.var.cluster, clusterId() ?? ''));
  serve(app, clusterRoutes.problems, async ({ context, query: { after = null, limit } }) => {
    const { cluster } = context.var;
    const request = { search: '', after, limit, includeInternal: true, onlyProblems: true };
    const { topics, isLast } = await cluster.call('any', findTopics, request);
    const names = topics.map(({ name }) => name);
    const { partitions } = await readMetadata(cluster, names);
    return {
      partitions: partitions
        .filter(({ leader, replicas, inSyncReplicas }) => leader < 0 || inSyncReplicas.length < replicas.length)
        .map(({ leader, ...partition }) => ({ ...partition, leader: leader < 0 ? null : leader }))
        .sort((one, other) => Number(one.leader !== null) - Number(other.leader !== null)),
      next: isLast ? null : (names.at(-1) ?? null),
    };
  });
  serve(app, clusterRoutes.balance, async ({ context }) => {
    const { errorCode, errorMessage, isEnabled, waitsFor, moves } = await context.var.cluster.call(
      'any',
      describeBalance,
      {},
    );
    requireSuccess(errorCode, 'the cluster', 'Describe', errorMessage);
    return { isEnabled, waitsFor, moves };
  });
  serve(app, clusterRoutes.consoles, async ({ context }) => ({ consoles: await findConsoles(context.var.cluster) }));
  serve(app, clusterRoutes.settings, async ({ context }) => ({
    settings: await readSettings(context.var.cluster, { type: 'broker', name: '' }),
  }));
  serve(app, clusterRoutes.changeSettings, ({ context, body }) =>
    changeSettings(context.var.cluster, { type: 'broker', name: '' }, body),
  );
  serve(app, clusterRoutes.brokerSettings, async ({ context, name }) => ({
    settings: await readSettings(context.var.cluster, { type: 'broker', name: brokerId(name('broker')) }),
  }));
  serve(app, clusterRoutes.changeBrokerSettings, ({ context, name, body }) =>
    changeSettings(context.var.cluster, { type: 'broker', name: brokerId(name('broker')) }, body),
  );
  serve(app, clusterRoutes.listeners, async ({ context }) => ({ listeners: listenersOf(context) }));
  serve(app, clusterRoutes.snippets, async ({ context, query: { listener: wanted, topic, user } }) => {
    const listeners = listenersOf(context);
    const listener = wanted === undefined ? listeners[0] : listeners.find(({ name }) => name === wanted);
    if (listener === undefined) {
      const allowed = listeners.map(({ name }) => name).join(', ');
      throw new ConsoleError(400, 'INVALID_REQUEST', `listener is ${JSON.stringify(wanted)}; allowed: ${allowed}`);
    }
    const target = targetOf(listener, topic, user);
    return { snippets: snippets.map(({ code, ...snippet }) => ({ ...snippet, code: code(target) })) };
  });
}

/** @throws ConsoleError for a listener without a mechanism for passwords */
function targetOf(
  { name, protocol, host, port, mechanisms, clientCertificate }: ListenerDescription,
  topic: string,
  user: string,
): SnippetTarget {
  const hasLogin = protocol.startsWith('SASL_');
  const mechanism = saslMechanisms.find((each) => mechanisms.includes(each));
  if (hasLogin && mechanism === undefined) {
    const message = `listener ${name} only supports ${mechanisms.join(', ')}; "Clients" in the manual has programs for them`;
    throw new ConsoleError(400, 'UNSUPPORTED_SASL_MECHANISM', message);
  }
  return {
    bootstrap: host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`,
    hasTls: protocol.endsWith('SSL'),
    hasCertificate: clientCertificate === 'required',
    login: hasLogin && mechanism !== undefined ? { mechanism, user } : undefined,
    topic,
  };
}

/** @throws ConsoleError */
function brokerId(text: string): string {
  if (/^\d{1,10}$/.test(text)) return text;
  throw new ConsoleError(400, 'INVALID_REQUEST', `broker is ${JSON.stringify(text)}; allowed: the id of a broker`);
}

function hostOf(context: ConsoleContext): string {
  return URL.parse(`http://${context.req.header('host') ?? ''}`)?.hostname.replace(/^\[|\]$/g, '') ?? 'localhost';
}
