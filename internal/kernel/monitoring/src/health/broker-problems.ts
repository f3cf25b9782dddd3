import { describeIsolation, explains, type ReportedProblem } from '@streambus/broker-api';
import type { BrokerScores, Isolation, PeerHealth, Suspect } from '@streambus/cluster';
import {
  type Demotion,
  demotionsFromLevel,
  idForOutside,
  type MetadataState,
  metadataLevel,
} from '@streambus/metadata';
import { countedPartitions } from '@streambus/runtime';
import type { BrokerConfig } from '@streambus/settings';

export interface HealthSources {
  readonly config: Pick<BrokerConfig, 'nodeId' | 'brokerDemotionMode'>;
  readonly store: { readonly state: Pick<MetadataState, 'brokers' | 'brokerLoads' | 'featureLevels'> };
  /** These are undefined for a single broker. */
  readonly peerHealth?: Pick<PeerHealth, 'delays'> | undefined;
  readonly brokerScores?: Pick<BrokerScores, 'unwell'> | undefined;
  readonly isolation?: Pick<Isolation, 'state'> | undefined;
}

type Cause = Pick<Demotion, 'symptom' | 'peerId'>;

const noDetails = { symptom: null, peerId: -1, sinceMs: -1, partitions: [] };
const pauses = {
  cause: 'it keeps pausing or losing its connections',
  check: 'Check its machine for freezes, swapping and network outages.',
};
const silentAfterMs = 1000;
const maxListedPartitions = 100;
const maxNamedPartitions = 10;

/**
 * Finds the brokers that are demoted or slow, or this one if it is isolated. Commands, console, health checks and metrics
 * all show this list, so it has the ids that users see.
 */
export function findBrokerProblems(sources: HealthSources): readonly ReportedProblem[] {
  const { store, brokerScores, isolation } = sources;
  // What an isolated broker knows about the others is outdated.
  if (isolation?.state === 'isolated') return [isolated(sources)];
  const unwell = brokerScores?.unwell() ?? [];
  const problems = [...store.state.brokers.values()].flatMap(({ brokerId, status, demotion }) => {
    const keepsPausing = unwell.some((each) => each.brokerId === brokerId && each.keepsPausing);
    // The next pause must not interrupt the report, or the alert.
    if (demotion === undefined || (status === 'fenced' && !keepsPausing)) return [];
    return demoted(idForOutside(brokerId), demotion, keepsPausing);
  });
  const running = unwell.filter(({ brokerId }) => store.state.brokers.get(brokerId)?.status !== 'fenced');
  for (const problem of running.map((suspect) => slow(suspect, sources)))
    if (!problems.some((known) => explains(known, problem))) problems.push(problem);
  return problems;
}

function demoted(brokerId: number, demotion: Demotion, keepsPausing: boolean): ReportedProblem {
  const { stage: kind, symptom, sinceMs } = demotion;
  const fields = { ...fieldsOf(demotion), kind, brokerId, sinceMs };
  const resume = `"streambus cluster resume ${brokerId}"`;
  if (symptom === 'operator')
    return { ...fields, summary: `broker ${brokerId} is demoted by an operator`, remedy: `${resume} ends that.` };
  const { part, check } = explainSymptom(symptom, fields.peerId);
  if (kind === 'recovering') {
    const summary = `broker ${brokerId} is recovering from a demotion: ${part} was slow`;
    return { ...fields, summary, remedy: `It leads partitions again if it stays well, or after ${resume}.` };
  }
  const cause = keepsPausing ? pauses.cause : `${part} is ${symptom === 'link' ? 'slow or cut' : 'slow'}`;
  const remedy = `${keepsPausing ? pauses.check : check} It returns automatically when it is well.`;
  return { ...fields, summary: `broker ${brokerId} is demoted: ${cause}`, remedy };
}

function slow(suspect: Suspect, sources: HealthSources): ReportedProblem {
  const fields = { ...fieldsOf(suspect), kind: 'slow', brokerId: idForOutside(suspect.brokerId) };
  const { part, check } = explainSymptom(suspect.symptom, fields.peerId);
  const cause = suspect.keepsPausing ? pauses.cause : `${part} causes delays of ${suspect.delayMs} ms`;
  return {
    ...fields,
    summary: `broker ${fields.brokerId} is slow, and is not demoted: ${cause}`,
    remedy: `${suspect.keepsPausing ? pauses.check : check} ${explainNoDemotion(fields.brokerId, sources)}`,
  };
}

function fieldsOf({ symptom, peerId = -1 }: Cause): Pick<ReportedProblem, keyof typeof noDetails> {
  return { ...noDetails, symptom, peerId: idForOutside(peerId) };
}

function explainSymptom(
  symptom: Suspect['symptom'],
  peerId: number,
): { readonly part: string; readonly check: string } {
  switch (symptom) {
    case 'disk':
      return { part: 'its disk', check: 'Check the device, its IOPS limit, and other programs that use it.' };
    case 'process':
      return { part: 'its process', check: 'Check the CPU load, the CPU limit and the swapping of its machine.' };
    case 'network':
      return { part: 'its network', check: 'Check its network interface for packet loss and saturation.' };
    case 'link':
      return {
        part: `its link to broker ${peerId}`,
        check:
          "Check the route and the firewall between the two. With TLS, check that each trusts the other's certificate.",
      };
  }
}

function explainNoDemotion(brokerId: number, { config, store: { state } }: HealthSources): string {
  const brokers = [...state.brokers.values()];
  const down = brokers.find((each) => each.status === 'fenced' && state.brokerLoads.get(each.brokerId)?.replicaCount);
  const other = down ?? brokers.find(({ demotion }) => demotion !== undefined);
  if (other !== undefined)
    return `It cannot be demoted while broker ${idForOutside(other.brokerId)} is ${down ? 'down' : 'demoted'}.`;
  if (metadataLevel(state) < demotionsFromLevel)
    return 'It cannot be demoted before the upgrade is finalized: stop it instead, if the others are in sync.';
  const command = `"streambus cluster demote ${brokerId}" lets clients continue without it.`;
  const { brokerDemotionMode: mode } = config;
  return mode === 'act' ? command : `The setting broker.demotion.mode is ${mode}; ${command}`;
}

function isolated({ config, peerHealth }: HealthSources): ReportedProblem {
  const brokerId = idForOutside(config.nodeId);
  const silent = (peerHealth?.delays() ?? []).filter(({ silentMs }) => silentMs >= silentAfterMs);
  return describeIsolation(
    brokerId,
    silent.map(({ peerId }) => idForOutside(peerId)),
  );
}

interface FailedLog {
  readonly topic: string;
  readonly partition: number;
  readonly error: Error;
}

/** @param mayDescribe - whether the reader may learn the name of a topic, which is also in the errors of its logs */
export function describeFailedLogs(
  nodeId: number,
  logs: readonly FailedLog[],
  mayDescribe: (topic: string) => boolean,
): readonly ReportedProblem[] {
  if (logs.length === 0) return [];
  const brokerId = idForOutside(nodeId);
  const visible = logs.filter(({ topic }) => mayDescribe(topic));
  const partitions = visible.slice(0, maxListedPartitions).map(({ topic, partition }) => `${topic}-${partition}`);
  const named = partitions.slice(0, maxNamedPartitions);
  const names = named.length === 0 ? '' : `: ${named.join(', ')}${named.length < logs.length ? ' …' : ''}`;
  const cause = visible[0] === undefined ? '' : ` One of the errors: ${visible[0].error.message.slice(0, 500)}`;
  return [
    {
      ...noDetails,
      kind: 'failed_logs',
      brokerId,
      partitions,
      summary: `broker ${brokerId} cannot read or write the logs of ${countedPartitions(logs.length)}${names}`,
      remedy: `Check its disk. Unless the disk was only full, restart the broker after the repair.${cause}`,
    },
  ];
}
