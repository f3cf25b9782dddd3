import type { DescribedStreamsGroup } from '@streambus/coordinator';
import { apis, type ErrorName, errorCode } from '@streambus/kafka';
import { mapInTurns } from '@streambus/runtime';
import type { Handler } from '@streambus/server';
import { authorizedOperations } from '../responses/authorized-operations.ts';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'clock' | 'coordinator'>;

/** Describes groups of Kafka Streams applications. */
export function streamsGroupDescribeHandler(services: Services): Handler<typeof apis.streamsGroupDescribe> {
  const { authorizer, clock, coordinator } = services;
  return {
    api: apis.streamsGroupDescribe,
    handle: async (request, context) => ({
      throttleTimeMs: 0,
      groups: await mapInTurns(clock, request.groupIds, (groupId) => {
        const refused = (error: ErrorName, errorMessage: string) => ({
          errorCode: errorCode(error),
          errorMessage,
          groupId,
          groupState: '',
          groupEpoch: 0,
          assignmentEpoch: 0,
          members: [],
        });
        if (!authorizer.allows(context, 'describe', 'group', groupId))
          return refused('GROUP_AUTHORIZATION_FAILED', `the client may not describe group ${groupId}`);
        const mayDescribe = (name: string): boolean => authorizer.allows(context, 'describe', 'topic', name);
        const { error, topologyDescription, topologyDescriptionStatus, ...group } =
          coordinator.streamsGroups.describe(groupId);
        const hidden = topicsOf(group).find((name) => !mayDescribe(name));
        if (hidden !== undefined)
          return refused('TOPIC_AUTHORIZATION_FAILED', `the client may not describe topic ${hidden}`);
        return {
          ...group,
          errorCode: errorCode(error),
          ...(request.includeTopologyDescription && {
            topologyDescription: visibleDescription(topologyDescription, mayDescribe),
            topologyDescriptionStatus,
          }),
          ...(request.includeAuthorizedOperations &&
            error === 'NONE' && { authorizedOperations: authorizedOperations(authorizer, context, 'group', groupId) }),
        };
      }),
    }),
  };
}

function topicsOf({ topology }: Pick<DescribedStreamsGroup, 'topology'>): string[] {
  return (topology?.subtopologies ?? []).flatMap((subtopology) => [
    ...subtopology.sourceTopics,
    ...subtopology.repartitionSinkTopics,
    ...subtopology.repartitionSourceTopics.map(({ name }) => name),
    ...subtopology.stateChangelogTopics.map(({ name }) => name),
  ]);
}

type Description = DescribedStreamsGroup['topologyDescription'];
type DescribedNode = NonNullable<Description>['subtopologies'][number]['nodes'][number];

/** Leaves out the names of topics that the client may not see, such as those to which the application writes. */
function visibleDescription(description: Description, isVisible: (topic: string) => boolean): Description {
  if (description === null) return null;
  const visible = (node: DescribedNode): DescribedNode => ({
    ...node,
    sourceTopics: node.sourceTopics.filter(isVisible),
    sinkTopic: node.sinkTopic !== null && isVisible(node.sinkTopic) ? node.sinkTopic : null,
  });
  return {
    subtopologies: description.subtopologies.map(({ subtopologyId, nodes }) => ({
      subtopologyId,
      nodes: nodes.map(visible),
    })),
    globalStores: description.globalStores.map(({ source, processor }) => ({
      source: visible(source),
      processor: visible(processor),
    })),
  };
}
