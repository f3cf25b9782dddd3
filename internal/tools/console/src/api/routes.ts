import type { Route } from '../http/route.ts';
import { accessRoutes } from './access.ts';
import { clusterRoutes } from './cluster.ts';
import { deadLetterRoutes } from './dead-letters.ts';
import { delayedRoutes } from './delayed.ts';
import { groupRoutes } from './groups.ts';
import { overviewRoutes } from './overview.ts';
import { queueRoutes } from './queues.ts';
import { recordRoutes } from './records.ts';
import { scheduleRoutes } from './schedules.ts';
import { subjectRoutes } from './subjects.ts';
import { topicRoutes } from './topics.ts';

/** All routes of the API by subject, for its documentation and tests. */
export const apiRoutes = {
  overview: overviewRoutes,
  topics: topicRoutes,
  records: recordRoutes,
  deadLetters: deadLetterRoutes,
  delayed: delayedRoutes,
  queues: queueRoutes,
  schedules: scheduleRoutes,
  subjects: subjectRoutes,
  groups: groupRoutes,
  cluster: clusterRoutes,
  access: accessRoutes,
} as const satisfies Readonly<Record<string, Readonly<Record<string, Route>>>>;
