import type { TopicFigures } from '@streambus/console/schemas';
import { useResource } from '../../api/resource.ts';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { nameAll } from '../../parts/format.ts';
import { Table } from '../../parts/table.tsx';
import { TopicHeader } from '../../parts/topic-header.tsx';
import { linkTo, type ViewProperties } from '../../shell/router.ts';
import { BeyondEnd, Bytes, Count, Facts, formatRate, formatRetention, GroupLink } from '../lists/figures.tsx';

const refreshMs = 3000;

/** The groups that read a topic, with their lag. */
export function ConsumersView({ names }: ViewProperties) {
  const { topic = '' } = names;
  const path = `/topics/${encodeURIComponent(topic)}/figures`;
  const { value, error } = useResource<TopicFigures>(path, {}, refreshMs);
  const figures = value.value;
  return (
    <>
      <TopicHeader topic={topic} current="Consumers" />
      <ErrorText error={error.value} />
      {figures !== undefined && (
        <Facts
          facts={[
            ['Records', <Count key="records" value={figures.records} />],
            ['Size', <Bytes key="size" value={figures.sizeBytes} isLed={figures.records !== null} />],
            ['Written', figures.recordsPerSecond === null ? '–' : formatRate(figures.recordsPerSecond)],
            ['Kept', formatRetention(figures)],
          ]}
        />
      )}
      {figures !== undefined && figures.unavailable.length > 0 && (
        <p class="error" role="alert">
          Groups may be missing: no response from {nameAll('broker', figures.unavailable)}.
        </p>
      )}
      {figures?.consumers.length === 0 && figures.unavailable.length === 0 && (
        <EmptyState title="No group has read this topic">
          <p>Consumers appear here once their group has committed an offset.</p>
          <a class="button" href={linkTo(['connect'], { topic })}>
            Connect a client
          </a>
        </EmptyState>
      )}
      {figures !== undefined && figures.consumers.length > 0 && (
        <Table
          label="Groups that read this topic"
          rows={figures.consumers}
          keyOf={({ group }) => group}
          columns={[
            { title: 'Group', cell: ({ group }) => <GroupLink group={group} /> },
            {
              title: 'Lag',
              isNumber: true,
              cell: ({ lag, isBeyondEnd }) => (
                <>
                  {isBeyondEnd && <BeyondEnd />}
                  <Count value={lag} reason="unknown: a leader does not respond" />
                </>
              ),
            },
          ]}
        />
      )}
    </>
  );
}
