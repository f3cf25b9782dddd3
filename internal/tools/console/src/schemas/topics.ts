import { z } from 'zod';

/** Parameters of a list that is read page by page. */
export const pageQuery = z.strictObject({
  search: z.string().default('').describe('only names that contain this text, in any case'),
  after: z.string().optional().describe('the name after which the page begins: `next` of the previous page'),
  limit: z.coerce.number().int().min(1).max(1000).default(100).describe('page size'),
});

/** Yes or no in the query of a request. */
export const flag = z
  .enum(['true', 'false'])
  .default('false')
  .transform((text) => text === 'true');

/** The topics that a request is about. */
export const topicQuery = pageQuery.extend({
  internal: flag.describe('whether to include internal topics'),
  problems: flag.describe('only topics with partitions that lack a leader or an in-sync replica'),
});

export const topicSummary = z.object({
  name: z.string(),
  isInternal: z.boolean().describe('whether it is an internal topic'),
  isQueue: z.boolean().describe('whether it is a job queue'),
  partitions: z.number(),
  replicationFactor: z.number(),
  offline: z.number().describe('partitions without a leader'),
  underReplicated: z.number().describe('partitions whose replicas are not all in sync'),
});
export type TopicSummary = z.infer<typeof topicSummary>;

export const topicPage = z.object({
  topics: z.array(topicSummary),
  total: z.number().describe('topics that match, on all pages'),
  next: z.string().nullable().describe('for `after` of the next page; null on the last one'),
  isRestricted: z
    .boolean()
    .describe('true if no topic visible to the user matches, and the user may not create topics'),
});
export type TopicPage = z.infer<typeof topicPage>;

export const isBeyondEnd = z
  .boolean()
  .optional()
  .describe('true if a committed offset is beyond the end, so that the group would skip new records; otherwise absent');

const topicConsumer = z.object({
  group: z.string(),
  lag: z.number().nullable().describe('records that the group has not read; null while a leader does not respond'),
  isBeyondEnd,
});

export const topicFigures = topicSummary.extend({
  records: z
    .number()
    .nullable()
    .describe('offsets between the first record and the end; null while a leader does not respond'),
  recordsPerSecond: z.number().nullable().describe('average of the last minute, by the times of the records'),
  sizeBytes: z
    .number()
    .nullable()
    .describe('on the disks of the leaders; null without the Describe permission on the cluster'),
  retentionMs: z.number().nullable().describe('-1: no limit; null without the DescribeConfigs permission on the topic'),
  retentionBytes: z.number().nullable().describe('for each partition; -1: no limit'),
  cleanupPolicy: z.string().nullable().describe('`delete`, `compact`, or both'),
  consumers: z.array(topicConsumer).describe('groups that have read the topic, the largest lag first'),
  unavailable: z.array(z.number()).describe('brokers that do not respond; their groups are missing from `consumers`'),
});
export type TopicFigures = z.infer<typeof topicFigures>;

export const topicFiguresList = topicPage.omit({ isRestricted: true }).extend({ topics: z.array(topicFigures) });
export type TopicFiguresList = z.infer<typeof topicFiguresList>;

/** The most topics that are compared for a page that is not sorted by name. */
export const maxSortedTopics = 5000;

/** Limited to one page of topics, because each topic costs a request to every leader. */
export const figuresQuery = topicQuery.extend({
  sort: z
    .enum(['name', 'records', 'size', 'rate', 'lag'])
    .default('name')
    .describe(`any but \`name\` for up to ${maxSortedTopics} topics that match; \`lag\`: the largest of any group`),
  descending: flag.describe('whether the highest values come first; unknown ones are always last'),
  limit: z.coerce.number().int().min(1).max(100).default(100).describe('page size'),
});

export const topic = topicSummary.extend({ topicId: z.string() });
export type Topic = z.infer<typeof topic>;

const topicName = z.string().min(1).max(249);
const settingValues = z.record(z.string(), z.string());

export const newTopic = z.strictObject({
  name: topicName,
  partitions: z.number().int().min(1).max(10_000).optional().describe("default: the broker's `num.partitions`"),
  replicationFactor: z
    .number()
    .int()
    .min(1)
    .max(1000)
    .optional()
    .describe("default: the broker's `default.replication.factor`"),
  settings: settingValues.default({}).describe('values by name, such as `{ "retention.ms": "3600000" }`'),
});
export type NewTopic = z.input<typeof newTopic>;

export const partitionCount = z.strictObject({
  partitions: z.number().int().min(1).max(10_000).describe('the new number, above the current one'),
});

export const partitionQuery = z.strictObject({
  after: z.coerce.number().int().min(0).optional().describe('the partition after which the page begins'),
  limit: z.coerce.number().int().min(1).max(1000).default(100).describe('page size'),
});

export const partition = z.object({
  partition: z.number(),
  leader: z.number().nullable().describe('null: none'),
  replicas: z.array(z.number()).describe('ids of brokers'),
  inSyncReplicas: z.array(z.number()),
  startOffset: z.number().nullable().describe('offset of the first record; null while the leader does not respond'),
  endOffset: z.number().nullable().describe('offset of the next record'),
  sizeBytes: z.number().nullable().describe('on the disk of the leader'),
});
export type Partition = z.infer<typeof partition>;

export const partitionPage = z.object({
  partitions: z.array(partition),
  total: z.number(),
  next: z.number().nullable().describe('for `after` of the next page; null on the last one'),
});
export type PartitionPage = z.infer<typeof partitionPage>;
