import type { Child } from '@streambus-testing/harness';
import { type LibrdkafkaPlace, spawnWithHistory } from '../kafka/librdkafka.ts';
import { accountCount, accountsTopic, journalTopic, openingBalance, tellerCount } from './bank-records.ts';

/** Options of a teller that uses librdkafka. */
export interface LibrdkafkaTellerOptions extends Omit<LibrdkafkaPlace, 'topics'> {
  readonly teller: number;
  /** Whether it shares the orders with others by a group. */
  readonly isMember: boolean;
  readonly transactionTimeoutMs: number;
}

/** Starts `librdkafka-teller.c`; it ends when it cannot go on. */
export function startLibrdkafkaTeller(options: LibrdkafkaTellerOptions): Child {
  const { bootstrap, teller, isMember, transactionTimeoutMs } = options;
  const sizes = [tellerCount, accountCount, openingBalance, accountsTopic.partitions, journalTopic.partitions];
  const args = [isMember ? 'member' : 'place', bootstrap, teller, transactionTimeoutMs, ...sizes];
  return spawnWithHistory(options, args.map(String));
}
