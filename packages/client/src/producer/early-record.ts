import type { RecordInput } from '@streambus/kafka';
import type { ChoosePartition } from '../topics/topic.ts';
import type { Receipt } from './answers.ts';
import { recordOverheadBytes } from './core/batch.ts';

/**
 * A record whose topic or partition is not known yet.
 *
 * It retains no object literal from `send`. V8 would learn from the first records that such objects live long, and
 * allocate those of all later ones in its old generation, where dead ones keep their promises alive: a third more CPU
 * time for each record.
 */
export class EarlyRecord {
  readonly input: RecordInput;
  readonly partition: number | undefined;
  readonly choosePartition: ChoosePartition | undefined;
  readonly receipt: Receipt;
  readonly bytes: number;

  constructor(
    input: RecordInput,
    partition: number | undefined,
    choosePartition: ChoosePartition | undefined,
    receipt: Receipt,
  ) {
    this.input = { ...input };
    this.partition = partition;
    this.choosePartition = choosePartition;
    this.receipt = receipt;
    this.bytes = (input.key?.length ?? 0) + (input.value?.length ?? 0) + recordOverheadBytes;
  }
}
