import { z } from 'zod';
import { flag, isBeyondEnd, pageQuery } from './topics.ts';

const groupType = z
  .enum(['classic', 'consumer', 'share', 'streams'])
  .describe(
    'who assigns the partitions: `classic`, its members; `consumer`, the broker; `share`: members share partitions; `streams`: Kafka Streams',
  );

export const groupQuery = pageQuery.extend({
  type: groupType.optional().describe('only groups of this type'),
  sort: z.enum(['name', 'lag']).default('name'),
  descending: flag.describe('whether the highest values come first; unknown ones are always last'),
});

export const groupSummary = z.object({
  group: z.string(),
  type: groupType,
  isQueue: z.boolean().describe('whether its members are the workers of the job queue with its name'),
  state: z.string().describe('such as `Stable`, `Empty` or `PreparingRebalance`'),
  coordinator: z.number().describe('id of the broker that coordinates the group'),
  members: z.number().nullable().describe('null while the coordinator does not respond'),
  lag: z
    .number()
    .nullable()
    .describe(
      "records that the group has not read; null: it is a queue's, it has read nothing yet, or a leader does not respond",
    ),
  isBeyondEnd,
});
export type GroupSummary = z.infer<typeof groupSummary>;

export const groupPage = z.object({
  groups: z.array(groupSummary),
  total: z.number().describe('groups that match, on all pages'),
  next: z.string().nullable().describe('for `after` of the next page; null on the last one'),
  unavailable: z.array(z.number()).describe('brokers that do not respond; their groups are missing'),
  isRestricted: z
    .boolean()
    .describe('true if no group visible to the user matches, and the user may not see all groups'),
});
export type GroupPage = z.infer<typeof groupPage>;

const partitionName = { topic: z.string(), partition: z.number() };

const groupMember = z.object({
  memberId: z.string(),
  instanceId: z.string().nullable().describe('`group.instance.id` of a static member'),
  clientId: z.string(),
  host: z.string(),
  partitions: z.array(z.object(partitionName)).describe('the first 100 partitions that it reads'),
  partitionCount: z.number(),
});

const finished = z
  .number()
  .optional()
  .describe('how much of the lag is records that have finished after the committed offset; absent: none');

export const groupDescription = groupSummary.omit({ members: true }).extend({
  assignor: z.string().nullable(),
  members: z.array(groupMember).describe('the first 1000 members'),
  memberCount: z.number(),
  finished,
  committedRecords: z.number().describe('the sum of the committed offsets; a reset makes it smaller'),
  uncommittedPartitions: z
    .number()
    .describe('partitions with a member or records, but no committed offset; all their records count as lag'),
  topics: z
    .array(z.object({ topic: z.string(), partitions: z.number(), lag: z.number().nullable(), isBeyondEnd }))
    .describe('topics that the group has read'),
});
export type GroupDescription = z.infer<typeof groupDescription>;

export const groupPartitionQuery = z.strictObject({
  topic: z.string().optional().describe('only partitions of this topic'),
  uncommitted: flag.describe('whether to include partitions that have a member or records, but no committed offset'),
  after: z.string().optional().describe('the partition after which the page begins, such as `orders-3`'),
  limit: z.coerce.number().int().min(1).max(1000).default(100).describe('page size'),
});

const groupPartition = z.object({
  ...partitionName,
  committedOffset: z
    .number()
    .nullable()
    .describe(
      'offset of the next record to read; for a share group, of the first that is not finished; null: none, only with `uncommitted`',
    ),
  endOffset: z.number().nullable().describe('null while the leader does not respond'),
  lag: z.number().nullable(),
  finished,
  isBeyondEnd,
  memberId: z.string().nullable().describe('the member that reads the partition; null: none, or several'),
});
export type GroupPartition = z.infer<typeof groupPartition>;

export const groupPartitionPage = z.object({
  partitions: z.array(groupPartition),
  total: z.number(),
  next: z.string().nullable().describe('for `after` of the next page; null on the last one'),
});
export type GroupPartitionPage = z.infer<typeof groupPartitionPage>;

const offset = z.number().int().min(0).max(Number.MAX_SAFE_INTEGER);

export const resetRequest = z.strictObject({
  to: z
    .discriminatedUnion('kind', [
      z.strictObject({ kind: z.enum(['beginning', 'end']) }),
      z.strictObject({ kind: z.literal('offset'), offset }),
      z.strictObject({ kind: z.literal('time'), time: z.iso.datetime({ offset: true }) }),
      z.strictObject({ kind: z.literal('by'), records: z.number().int() }),
    ])
    .describe(
      '`{"kind": "beginning"}`, `{"kind": "end"}`, `{"kind": "offset", "offset": 7}`, `{"kind": "time", "time": "2026-01-31T12:00:00Z"}`, or `{"kind": "by", "records": -100}`, relative to the current offset. An `offset` beyond the end of a partition is refused',
    ),
  topics: z.array(z.string()).min(1).optional().describe('default: all topics that the group has read'),
  partition: z.number().int().min(0).optional().describe('only this partition of each topic'),
  keepFinished: z
    .boolean()
    .default(false)
    .describe(
      'only skip unfinished records, and repeat no finished one; refused for a move back, and for a share group',
    ),
  preview: z.boolean().default(false).describe('dry run: only return what would change'),
});
export type ResetRequest = z.input<typeof resetRequest>;

export const resetResult = z.object({
  partitions: z.array(
    z.object({
      ...partitionName,
      from: z.number().nullable().describe('the current offset; null: none'),
      to: z.number().describe('the new offset, between the first record and the end'),
      isPending: z.literal(true).optional().describe('the offset stays, but overrides that of an open transaction'),
      effect: z
        .object({
          skipped: z.number().describe('unfinished records before `to`'),
          repeated: z.number().describe('finished records that will be processed again'),
          kept: z.number().describe('records from `to` on that stay finished'),
        })
        .optional()
        .describe('present if records after `from` are finished, or offsets have gaps'),
      isUpperBound: z.literal(true).optional().describe('the records were not counted, so the effect counts offsets'),
      mayRepeat: z
        .literal(true)
        .optional()
        .describe('an unknown number of finished records after `from` may be processed again'),
    }),
  ),
  isPreview: z.boolean(),
});
export type ResetResult = z.infer<typeof resetResult>;
