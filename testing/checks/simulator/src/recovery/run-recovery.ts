import { Violation } from '../invariants/invariant.ts';
import { Program } from '../product/clients/program.ts';
import { Ledger } from '../product/model/ledger.ts';
import { type ProductReport, type ProductRunOptions, runOnStage } from '../product/run/run-product.ts';
import { LostMajority } from './lose-majority.ts';
import { drawRecoveryTraits } from './recovery-traits.ts';

const completeWithinUs = 90_000_000;

/** Runs one seed in which a majority is lost and the cluster is recovered. The adapters must have been replaced. */
export function runRecovery(seed: number, options: ProductRunOptions): Promise<ProductReport> {
  const traits = drawRecoveryTraits(seed);
  return runOnStage('recovery', traits.stage, options, async (stage) => {
    const { world, trace } = stage;
    trace.line('run', () => JSON.stringify({ ...traits, stage: undefined }));
    stage.count(traits.survivorState);
    if (traits.stage.sizes[0] === 5) stage.count('five brokers');
    const operator = new Program(stage, new Ledger(stage), 'operator');
    operator.start((program) => new LostMajority(program, traits).run());
    if (await world.runUntil(() => operator.doing === undefined, completeWithinUs)) return;
    throw new Violation('Operations Complete', `after ${completeWithinUs / 1_000_000} s: ${operator.doing}`);
  });
}
