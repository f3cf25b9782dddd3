import { delaysTopicName } from '@streambus/kafka';
import { Violation } from '../../invariants/invariant.ts';
import { trueSuccess } from '../clients/command.ts';
import type { Program } from '../clients/program.ts';
import { absent, insistOnReading } from '../clients/read-partition.ts';
import { requireSchedule } from '../clients/schedules.ts';
import { checkSchemas } from '../clients/schemas.ts';
import { checkDeletedKeys, describe, lackedBy, onlyCommitted, type Reading, seeAll } from '../model/check-reading.ts';
import { idOf, promisedSince, type SentRecord, type Topic } from '../model/ledger.ts';
import type { Moment } from '../model/moment.ts';
import type { Site } from '../stage/site.ts';

/** What commands have reported about a backup. */
export interface RestoreClaims {
  /** `restore` has reported no loss. Otherwise the cluster only must have nothing wrong. */
  readonly isComplete: boolean;
  /** Of `restore`: the partitions with lost offsets. */
  readonly missing: readonly { readonly topic: string }[];
  /** Of `restore`: it has every record that was acknowledged before. */
  readonly completeMs: number;
  /** Of `restore`: it has every transaction that was committed before. */
  readonly transactionsMs: number;
  /** When `restore` had ended. */
  readonly restoredMs: number;
  /** Of `backup status`: every record that was acknowledged before is saved. */
  readonly savedUs: number;
}

interface RestoredPartition {
  readonly topic: Topic;
  /** Without delayed records: those that were still waiting get other offsets than in the saved cluster. */
  readonly reading: Reading;
  readonly delivered: readonly string[];
}

const checkedDeliveriesMs = 30_000;

/** Reads a restored cluster, and compares it with what the commands have reported. */
export async function checkRestored(program: Program, site: Site, claims: RestoreClaims): Promise<void> {
  const { ledger, stage } = program;
  const isSaved = ({ us, wallMs }: Moment): boolean => us < claims.savedUs || wallMs < claims.completeMs;
  const all: RestoredPartition[] = [];
  for (const topic of ledger.of(stage.sites[0])) {
    // A backup from before a failback has an earlier history, and lacks what only the other cluster had acknowledged.
    if (topic.adopted !== undefined && !isSaved(topic.adopted)) continue;
    for (let partition = 0; partition < topic.partitions; partition++)
      all.push(await read(program, site, topic, partition, claims));
  }
  const living = all.filter(({ topic }) => topic.state !== 'gone');
  const transactions = new Set(
    living.flatMap(({ topic, reading }) => [...seeAll(ledger, topic, reading)].map((one) => one.transaction)),
  );
  if (!claims.isComplete) return;
  const isDue = ({ transaction }: SentRecord, since: Moment): boolean =>
    transaction === undefined ? isSaved(since) : transactions.has(transaction) || since.wallMs < claims.transactionsMs;
  for (const { topic, reading } of living) {
    const lastOffset = reading.visible.at(-1)?.offset ?? -1;
    const lacked = lackedBy(ledger, topic, reading, (record, since) => {
      const isHole = record.transaction === undefined && (record.offset ?? lastOffset) < lastOffset;
      return !record.isDelayed && (isHole || isDue(record, since));
    });
    if (lacked.length > 0)
      throw new Violation(trueSuccess, `restore succeeded, and ${reading.label} lacks ${describe(lacked)}`);
    checkDeletedKeys(ledger, topic, reading, isDue);
  }
  for (const partition of living) await awaitDelayed(program, site, partition, isDue, claims);
  const [origin] = stage.sites;
  await checkSchemas(program, site, origin, isSaved);
  ledger.itemsOf(origin).check('restore succeeded', site, isSaved);
  const scheduled = ledger.scheduled.get(origin);
  if (scheduled !== undefined && isSaved(scheduled)) await requireSchedule(program, 'restore succeeded', site);
}

async function awaitDelayed(
  program: Program,
  site: Site,
  { topic, reading: { partition, label }, delivered }: RestoredPartition,
  isDue: (record: SentRecord, since: Moment) => boolean,
  claims: RestoreClaims,
): Promise<void> {
  for (
    let ids = delivered;
    topic.state !== 'gone';
    ids = (await read(program, site, topic, partition, claims)).delivered
  ) {
    const waiting = [...topic.records.values()].filter((record) => {
      const since = promisedSince(record);
      if (!record.isDelayed || record.partition !== partition || since === undefined) return false;
      return isDue(record, since) && !ids.includes(record.id) && !program.ledger.isDeletable(topic, record);
    });
    if (waiting.length === 0) return;
    program.note(`${label} lacks the delayed ${describe(waiting)}`);
    await program.sleep(2000);
  }
}

async function read(
  program: Program,
  site: Site,
  topic: Topic,
  partition: number,
  claims: RestoreClaims,
): Promise<RestoredPartition> {
  const restored = site.metadata?.topics.get(topic.name);
  const exists = restored?.topicId === topic.topicId && partition < restored.partitions.length;
  const found = exists ? await insistOnReading(program, { ...topic, site, partition }) : undefined;
  const whole = found ?? absent(program, site, topic.name, partition);
  const recordOf = ({ key, value }: Reading['visible'][number]) => topic.records.get(idOf(key, value));
  const delayed = whole.visible.flatMap((one) => recordOf(one) ?? []).filter(({ isDelayed }) => isDelayed);
  const wrong = delayed.filter((record) => {
    const copies = whole.visible.filter((one) => recordOf(one) === record);
    const allowed = mayArriveAgain(topic, copies[0]?.timestampMs ?? 0, claims) ? 2 : 1;
    return copies.length > allowed || record.transaction?.state === 'aborted';
  });
  if (wrong.length > 0)
    throw new Violation(onlyCommitted, `${whole.label} has the repeated or aborted ${describe(wrong)}`);
  const visible = whole.visible.filter((one) => recordOf(one)?.isDelayed !== true);
  return { topic, reading: { ...whole, visible }, delivered: delayed.map(({ id }) => id) };
}

/** Only the queue knows what it has delivered. Where the backup lacks that, a record is repeated rather than dropped. */
function mayArriveAgain({ adopted }: Topic, deliveredMs: number, claims: RestoreClaims): boolean {
  const { missing, completeMs, restoredMs } = claims;
  if (missing.some(({ topic }) => topic === delaysTopicName)) return true;
  // A restore checks recent deliveries, and a failback has replaced this one with the other cluster's.
  if (deliveredMs < (adopted?.wallMs ?? 0) && deliveredMs >= completeMs - checkedDeliveriesMs) return true;
  return deliveredMs >= completeMs && deliveredMs <= restoredMs;
}
