import type { Topic } from '@streambus/console/schemas';
import type { ComponentChildren } from 'preact';
import { useResource } from '../api/resource.ts';
import { linkTo } from '../shell/router.ts';
import { PageHead } from './page-head.tsx';
import { Tabs } from './tabs.tsx';
import { Text } from './text.tsx';

const pages = [
  { title: 'Records', path: [] },
  { title: 'Partitions', path: ['partitions'] },
  { title: 'Consumers', path: ['consumers'] },
  { title: 'Delayed', path: ['delayed'] },
  { title: 'Settings', path: ['settings'] },
] as const;

export type TopicPageTitle = (typeof pages)[number]['title'];

/** The top of each page of a topic: its name, actions, and links to the other pages. */
export function TopicHeader({
  topic,
  current,
  children,
}: {
  readonly topic: string;
  readonly current: TopicPageTitle;
  /** Buttons. */
  readonly children?: ComponentChildren;
}) {
  const { value } = useResource<Topic>(`/topics/${encodeURIComponent(topic)}`);
  return (
    <div class="topic-head">
      <a href={linkTo(['topics'])}>← All topics</a>
      <PageHead title={<Text value={topic} />}>{children}</PageHead>
      {value.value?.isQueue === true && (
        <p>
          This topic stores a job queue. <a href={linkTo(['queues', topic])}>Show its jobs</a>
        </p>
      )}
      <Tabs
        label="Pages of this topic"
        tabs={pages.map(({ title, path }) => ({
          title,
          href: linkTo(['topics', topic, ...path]),
          isCurrent: title === current,
        }))}
      />
    </div>
  );
}
