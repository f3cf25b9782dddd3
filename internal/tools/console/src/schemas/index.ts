/**
 * The request and response schemas of the console's HTTP API. The page uses only their types.
 *
 * @packageDocumentation
 */

export type { AccessRule, AccessRuleList, Quota, QuotaChange, QuotaList, UserList } from './access.ts';
export type {
  Balance,
  BrokerDescription,
  ClusterDescription,
  ConsoleAddress,
  ConsoleList,
  ListenerDescription,
  ListenerList,
  ProblemPage,
  SnippetList,
} from './cluster.ts';
export type { Failure, Session } from './common.ts';
export type { DeadLetterPosition, DeadLetterReplay, DeadLetterStates } from './dead-letters.ts';
export type { DelayedList, DelayedRecord } from './delayed.ts';
export type {
  GroupDescription,
  GroupPage,
  GroupPartition,
  GroupPartitionPage,
  GroupSummary,
  ResetRequest,
  ResetResult,
} from './groups.ts';
export type { BrokerHealth, History, HistoryChart, Overview, Problem } from './overview.ts';
export type {
  ChangedJobs,
  HoldList,
  JobCounts,
  JobDescription,
  JobPage,
  JobSummary,
  KeyList,
  ListedState,
  QueuePage,
  QueueStatus,
  QueueSummary,
  RetriedMatches,
} from './queues.ts';
export type {
  ContentSchema,
  FoundRecord,
  NewRecord,
  ProducedRecord,
  RecordBytes,
  RecordCursor,
  RecordPage,
  RecordSearch,
} from './records.ts';
export type { Schedule, ScheduleList } from './schedules.ts';
export type { Setting, SettingChanges, SettingList } from './settings.ts';
export type {
  SubjectDescription,
  SubjectPage,
  SubjectSummary,
  VersionChanges,
  VersionDescription,
} from './subjects.ts';
export type {
  NewTopic,
  Partition,
  PartitionPage,
  Topic,
  TopicFigures,
  TopicFiguresList,
  TopicPage,
  TopicSummary,
} from './topics.ts';
