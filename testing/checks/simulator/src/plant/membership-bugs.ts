import type { ProductBug } from './product-bugs.ts';

/** A bug in the addition or removal of brokers, with the invariants of which it violates one first. */
interface MembershipBug extends Pick<ProductBug, 'what' | 'edits'> {
  readonly violates: readonly string[];
}

const manager = 'internal/kernel/cluster/src/membership/membership-manager.ts';

/** Bugs that only the simulation of brokers that come and go finds, by name. */
export const membershipBugs: Readonly<Record<string, MembershipBug>> = {
  'removed-broker-keeps-its-vote': {
    what: 'a broker that is down is unregistered, and stays in the metadata quorum',
    // The last one if its id is used again: the members know its old storage, and refuse the new broker.
    violates: ['Removed Brokers Stay Out', 'Members Agree', 'No Trouble Without a Fault'],
    edits: [
      {
        file: manager,
        right: 'const changes = this.#planRemovalOf(id);',
        wrong: "const changes = broker?.status === 'fenced' ? [] : this.#planRemovalOf(id);",
      },
    ],
  },
  'removed-broker-stays-registered': {
    what: 'the removal of a broker succeeds once it has left the metadata quorum',
    violates: ['Success Is True'],
    edits: [
      {
        file: manager,
        right: 'if (broker !== undefined) await store.unregisterBroker({ brokerId: id });',
        wrong: '',
      },
    ],
  },
  'grown-cluster-keeps-three-voters': {
    what: 'a cluster that grows to five machines still tolerates only one failure',
    violates: ['Members Agree'],
    edits: [
      {
        file: 'internal/kernel/cluster/src/membership/voters.ts',
        right: 'machines >= 5 ? 5 : ',
        wrong: '',
      },
    ],
  },
};
