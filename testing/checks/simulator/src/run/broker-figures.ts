/** What is counted where whole brokers run. */
export interface BrokerFigures {
  /** Lives of brokers that clients could use. */
  readyBrokers: number;
  recordsSent: number;
  /** Sent to topics that may keep them for later. */
  recordsPostponed: number;
  /** Acknowledged under acks=all, and by the leader alone. */
  acknowledgedByAll: number;
  acknowledgedByLeader: number;
  recordsRead: number;
  /** Of those, from followers. */
  recordsReadFromFollowers: number;
  offsetsCommitted: number;
  /** Shares that members of a group were given. */
  groupAssignments: number;
  /** Groups whose members had time to share all partitions. */
  settledGroups: number;
  /** Records that share groups have given to members. */
  recordsDelivered: number;
  /** Times that a partition got another leader. */
  partitionLeaders: number;
  /** Offsets that followers have reported to their leaders, in Fetch requests and in record streams. */
  fetchReports: number;
  streamReports: number;
  isrShrinks: number;
  isrGrowths: number;
  /** Replicas of which, in the end, compaction had removed something. */
  compactedReplicas: number;
  /** Brokers that an operator has given a new data directory. */
  brokersAdded: number;
  /** Partitions of which an operator had a replica elected that may lack records. */
  uncleanElections: number;
  transactionsCommitted: number;
  transactionsAborted: number;
  /** Including relapses on the way back. */
  demotions: number;
  /** Second faults that were aimed at a demotion, by the stage that they have hit. */
  faultsWhileDemoted: number;
  faultsWhileRecovering: number;
  secondSlowBrokers: number;
}

export function emptyBrokerFigures(): BrokerFigures {
  return {
    readyBrokers: 0,
    recordsSent: 0,
    recordsPostponed: 0,
    acknowledgedByAll: 0,
    acknowledgedByLeader: 0,
    recordsRead: 0,
    recordsReadFromFollowers: 0,
    offsetsCommitted: 0,
    groupAssignments: 0,
    settledGroups: 0,
    recordsDelivered: 0,
    partitionLeaders: 0,
    fetchReports: 0,
    streamReports: 0,
    isrShrinks: 0,
    isrGrowths: 0,
    compactedReplicas: 0,
    brokersAdded: 0,
    uncleanElections: 0,
    transactionsCommitted: 0,
    transactionsAborted: 0,
    demotions: 0,
    faultsWhileDemoted: 0,
    faultsWhileRecovering: 0,
    secondSlowBrokers: 0,
  };
}
