import { QuotasView } from '../views/access/quotas-view.tsx';
import { RulesView } from '../views/access/rules-view.tsx';
import { UsersView } from '../views/access/users-view.tsx';
import { BrokerSettingsView, ClusterSettingsView } from '../views/cluster/broker-settings-view.tsx';
import { ClusterView } from '../views/cluster/cluster-view.tsx';
import { ConnectView } from '../views/connect/connect-view.tsx';
import { GroupView } from '../views/groups/group-view.tsx';
import { GroupsView } from '../views/groups/groups-view.tsx';
import { JobView } from '../views/queues/job-view.tsx';
import { QueueView } from '../views/queues/queue-view.tsx';
import { QueuesView } from '../views/queues/queues-view.tsx';
import { RecordView } from '../views/records/record-view.tsx';
import { RecordsView } from '../views/records/records-view.tsx';
import { SubjectView } from '../views/schemas/subject-view.tsx';
import { SubjectsView } from '../views/schemas/subjects-view.tsx';
import { ConsumersView } from '../views/topics/consumers-view.tsx';
import { DelayedView } from '../views/topics/delayed-view.tsx';
import { PartitionsView } from '../views/topics/partitions-view.tsx';
import { TopicSettingsView } from '../views/topics/topic-settings-view.tsx';
import { TopicsView } from '../views/topics/topics-view.tsx';
import type { View } from './router.ts';

/** All pages. The first one is shown at `#/`. */
export const views: readonly View[] = [
  { path: ['topics'], component: TopicsView },
  { path: ['topics', ':topic'], component: RecordsView },
  { path: ['topics', ':topic', 'records', ':partition', ':offset'], component: RecordView },
  { path: ['topics', ':topic', 'partitions'], component: PartitionsView },
  { path: ['topics', ':topic', 'consumers'], component: ConsumersView },
  { path: ['topics', ':topic', 'delayed'], component: DelayedView },
  { path: ['topics', ':topic', 'settings'], component: TopicSettingsView },
  { path: ['queues'], component: QueuesView },
  { path: ['queues', ':queue'], component: QueueView },
  { path: ['queues', ':queue', 'jobs', ':id'], component: JobView },
  { path: ['groups'], component: GroupsView },
  { path: ['groups', ':group'], component: GroupView },
  { path: ['schemas'], component: SubjectsView },
  { path: ['schemas', ':subject'], component: SubjectView },
  { path: ['cluster'], component: ClusterView },
  { path: ['cluster', 'settings'], component: ClusterSettingsView },
  { path: ['cluster', 'brokers', ':broker'], component: BrokerSettingsView },
  { path: ['access'], component: UsersView },
  { path: ['access', 'rules'], component: RulesView },
  { path: ['access', 'quotas'], component: QuotasView },
  { path: ['connect'], component: ConnectView },
];

/** The entries of the navigation, in this order. */
export const sections: readonly { readonly title: string; readonly path: readonly string[] }[] = [
  { title: 'Topics', path: ['topics'] },
  { title: 'Queues', path: ['queues'] },
  { title: 'Groups', path: ['groups'] },
  { title: 'Schemas', path: ['schemas'] },
  { title: 'Cluster', path: ['cluster'] },
  { title: 'Access', path: ['access'] },
  { title: 'Connect', path: ['connect'] },
];
