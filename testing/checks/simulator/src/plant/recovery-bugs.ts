import type { ProductBug } from './product-bugs.ts';

/** A bug of `cluster recover`, with the invariant that it violates. */
interface RecoveryBug extends Pick<ProductBug, 'what' | 'edits'> {
  readonly violates: string;
}

const recoveredMetadata = 'internal/kernel/cluster/src/recovery/recovered-metadata.ts';

/** Bugs that the simulation of a lost majority must find, by name. */
export const recoveryBugs: Readonly<Record<string, RecoveryBug>> = {
  'recovery-trusts-any-replica': {
    what: 'a replica that is not in sync is reported as complete',
    violates: 'Every Loss Is Named',
    edits: [
      {
        file: recoveredMetadata,
        right: 'versions.every((version) => isComplete(version, brokerId))',
        wrong: 'versions.every((version) => version.replicas.includes(brokerId))',
      },
    ],
  },
  'recovery-repeats-epochs': {
    what: 'leader epochs continue from those that the survivor knows',
    violates: 'One Leader in an Epoch',
    edits: [{ file: recoveredMetadata, right: 'const unseenEpochs = 1_000_000;', wrong: 'const unseenEpochs = 0;' }],
  },
  'old-majority-continues': {
    what: 'old brokers ask about a recovery only while they have no leader',
    violates: 'Old Brokers Stay Out',
    edits: [
      {
        file: 'internal/kernel/cluster/src/membership/membership-check.ts',
        right: "if (failure !== 'wrong-cluster' || address === undefined) {",
        wrong: 'if (true) {',
      },
    ],
  },
};
