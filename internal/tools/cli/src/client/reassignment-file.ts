import type { PartitionReplicas } from '@streambus/metadata';
import { toError } from '@streambus/runtime';
import { CliError } from '../base/errors.ts';
import type { PlannedMove } from './reassignment.ts';

const form = '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,3]}]}';

/** Reads a plan in the format of Kafka's tool. @throws CliError */
export function parseReassignment(text: string, source: string): readonly PartitionReplicas[] {
  const refuse = (problem: string): CliError =>
    new CliError('CLI_USAGE', `the plan in ${source} ${problem}; allowed: ${form}`);
  let plan: unknown;
  try {
    plan = JSON.parse(text);
  } catch (thrown) {
    throw refuse(`is not valid JSON (${toError(thrown).message.replaceAll('\n', ' ')})`);
  }
  const { version = 1, partitions } = isRecord(plan) ? plan : {};
  if (version !== 1) throw refuse(`has version ${JSON.stringify(version)}`);
  if (!Array.isArray(partitions)) throw refuse('has no array of partitions');
  const seen = new Set<string>();
  return partitions.map((each: unknown, index) => {
    const { topic, partition, replicas } = isRecord(each) ? each : {};
    const isRight = typeof topic === 'string' && isId(partition) && Array.isArray(replicas) && replicas.every(isId);
    if (!isRight) throw refuse(`has ${JSON.stringify(each)} as partition ${index} of its list`);
    if (seen.has(`${topic}-${partition}`)) throw refuse(`has ${topic}-${partition} twice`);
    seen.add(`${topic}-${partition}`);
    return { name: topic, partition, replicas };
  });
}

/** Writes a plan in the same format. */
export function formatReassignment(moves: readonly PlannedMove[]): string {
  const partitions = moves.map(({ topic, partition, to }) => ({ topic, partition, replicas: to }));
  return `${JSON.stringify({ version: 1, partitions })}\n`;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

function isId(value: unknown): value is number {
  return Number.isInteger(value) && (value as number) >= 0;
}
