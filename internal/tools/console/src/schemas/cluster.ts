import { z } from 'zod';

export const brokerDescription = z.object({
  id: z.number(),
  status: z
    .string()
    .describe(
      '`active`; `draining`; `fenced`: it does not respond; `unreachable`: the same, while there is no controller; `vacant`: its id is kept for a new data directory; `unknown`: it has never started',
    ),
  host: z.string(),
  port: z.number(),
  rack: z.string().nullable(),
  leaders: z.number().describe('partitions that it leads'),
  replicas: z.number().describe('partitions of which it has a replica'),
  metadata: z
    .enum(['leader', 'voter', 'learner', 'none'])
    .describe('its part in the quorum for the metadata; the leader is the controller'),
  metadataLag: z.number().nullable().describe('committed entries of the metadata that it lacks'),
  disk: z
    .object({ path: z.string(), totalBytes: z.number(), freeBytes: z.number() })
    .nullable()
    .describe('null: it does not respond, or keeps its records in memory'),
  diskForecast: z
    .object({
      floorBytes: z.number().describe('free space below which it refuses records'),
      isFull: z.boolean().describe('whether it refuses records'),
      fullInMs: z.number().nullable().describe('time until the floor is reached; null: no decline is known'),
      largestTopics: z.array(z.object({ name: z.string(), sizeBytes: z.number() })),
    })
    .optional()
    .describe('absent: it does not respond, keeps its records in memory, or runs an earlier version'),
  backupProblem: z
    .string()
    .nullable()
    .describe('what its backup cannot do, since when, and why; null: it works, or there is none'),
});
export type BrokerDescription = z.infer<typeof brokerDescription>;

const brokerProblem = z.object({
  kind: z.string().describe('`demoted`, `recovering`, `slow` (but not demoted), `isolated` or `failed_logs`'),
  broker: z.number(),
  symptom: z
    .string()
    .nullable()
    .describe('why it is slow or demoted: `disk`, `process`, `network`, `link` or `operator`'),
  peer: z.number().nullable().describe('the other end of a bad link'),
  sinceMs: z.number().nullable().describe('Unix time of a demotion'),
  partitions: z.array(z.string()).describe('up to 100 with a failed log'),
  summary: z.string(),
  remedy: z.string(),
});

export const clusterDescription = z.object({
  clusterId: z.string(),
  controller: z
    .number()
    .nullable()
    .describe(
      'id of the broker that manages the metadata; null: none, and the others are described as this one knows them',
    ),
  waitsFor: z
    .string()
    .describe('why no controller is elected, and what to do; empty while there is one or an election runs'),
  brokers: z.array(brokerDescription),
  brokerProblems: z.array(brokerProblem).optional().describe('absent: no broker reports one'),
  topics: z.number(),
  partitions: z.number(),
  offline: z.number().describe('partitions without a leader'),
  underReplicated: z.number().describe('partitions whose replicas are not all in sync'),
});
export type ClusterDescription = z.infer<typeof clusterDescription>;

const consoleAddress = z.object({
  broker: z.number(),
  url: z.string().describe('its URL for a browser on the same machine as the requesting one'),
});
export type ConsoleAddress = z.infer<typeof consoleAddress>;

export const consoleList = z.object({ consoles: z.array(consoleAddress) });
export type ConsoleList = z.infer<typeof consoleList>;

export const problemQuery = z.strictObject({
  after: z.string().optional().describe('the topic after which the page begins: `next` of the previous page'),
  limit: z.coerce.number().int().min(1).max(1000).default(100).describe('topics on the page'),
});

export const problemPage = z.object({
  partitions: z.array(
    z.object({
      topic: z.string(),
      partition: z.number(),
      leader: z.number().nullable().describe('null: the partition cannot be used'),
      replicas: z.array(z.number()),
      inSyncReplicas: z.array(z.number()),
    }),
  ),
  next: z.string().nullable().describe('for `after` of the next page; null on the last one'),
});
export type ProblemPage = z.infer<typeof problemPage>;

export const balance = z.object({
  isEnabled: z.boolean().describe('whether partitions move automatically: the setting `balance.enable`'),
  waitsFor: z.string().describe('what must finish before more partitions move; empty if nothing'),
  moves: z.array(
    z.object({
      topic: z.string(),
      partition: z.number(),
      from: z.array(z.number()).describe('brokers with a replica before the move, the preferred leader first'),
      to: z.array(z.number()),
      reason: z.string(),
      isUnderWay: z.boolean().describe('false: it is one of the next, or would be if `isEnabled` were true'),
    }),
  ),
});
export type Balance = z.infer<typeof balance>;

export const listenerDescription = z.object({
  name: z.string(),
  protocol: z.enum(['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL']),
  host: z.string(),
  port: z.number(),
  mechanisms: z.array(z.string()).describe('SASL mechanisms for authentication; none without SASL'),
  clientCertificate: z.enum(['none', 'requested', 'required']).describe('whether clients present a certificate'),
});
export type ListenerDescription = z.infer<typeof listenerDescription>;

export const listenerList = z.object({ listeners: z.array(listenerDescription) });
export type ListenerList = z.infer<typeof listenerList>;

export const snippetQuery = z.strictObject({
  listener: z.string().optional().describe('name of a listener; default: the first'),
  topic: z.string().min(1).default('orders').describe('the topic that the program uses'),
  user: z.string().min(1).default('alice').describe('the user to authenticate as, on a listener with SASL'),
});

export const snippetList = z.object({
  snippets: z.array(
    z.object({
      client: z.string(),
      install: z.string().describe('command that installs the client, or its coordinates'),
      file: z.string().describe('name for the file with the program'),
      code: z.string(),
    }),
  ),
});
export type SnippetList = z.infer<typeof snippetList>;
