import { createSeededRandom } from '@streambus/runtime/testing';
import { beforeAll, describe, expect, it } from 'vitest';
import { createRaft, RaftError, type RaftOptions } from '../../src/index.ts';
import type { CreateRaft, Method } from './lockstep.ts';
import { findDifference, withMethods } from './planted.ts';
import { hasReleasedCommit, loadReleasedCore, releasedCommit } from './released-core.ts';

/** The schedules that `npm test` runs. */
const seeds = 2000;

const optionalOptions = Object.keys({
  applied: true,
  asyncStorageWrites: true,
  maxMessageBytes: true,
  maxCommittedBytesPerReady: true,
  maxUncommittedBytes: true,
  maxInflightMessages: true,
  maxInflightBytes: true,
  probeTimeoutTicks: true,
  maxPendingReads: true,
  checkQuorum: true,
  preVote: true,
  guardCommitted: true,
  readOnlyMode: true,
  disableProposalForwarding: true,
  disableConfChangeValidation: true,
  stepDownOnRemoval: true,
} satisfies Record<
  Exclude<keyof RaftOptions, 'id' | 'electionTimeoutTicks' | 'heartbeatTimeoutTicks' | NewOption>,
  true
>);

/** 0.2.0 does not have these, so no schedule sets them. */
type NewOption = 'confState' | 'strict';

const commands: readonly Method[] = [
  'tick',
  'step',
  'propose',
  'proposeConfChange',
  'readIndex',
  'transferLeadership',
  'forgetLeader',
  'campaign',
  'resign',
  'reportUnreachable',
  'reportSnapshot',
  'advance',
];

describe.skipIf(!hasReleasedCommit())(`the comparison with 0.2.0 (needs the commit ${releasedCommit}) finds`, () => {
  let released: CreateRaft;

  beforeAll(async () => {
    released = await loadReleasedCore();
  });

  it.each(optionalOptions)('a core that validates the option %s and then ignores it', (name) => {
    const current: CreateRaft = (options, dependencies) => {
      createRaft(options, { ...dependencies, random: createSeededRandom(1) });
      // The limit for bytes in flight must not be below that for messages, whose default is large.
      const dependent = name === 'maxMessageBytes' ? { maxInflightBytes: undefined } : {};
      return createRaft({ ...options, ...dependent, [name]: undefined } as RaftOptions, dependencies);
    };
    expect(findDifference(released, current, seeds)).toMatch(/the cores differ in (?!the error of createRaft)/);
  });

  it.each(commands)('a core in which %s does nothing', (method) => {
    const current = withMethods(() => ({ [method]: () => undefined }));
    expect(findDifference(released, current, seeds)).toContain('the cores differ');
  });

  it('a further random draw', () => {
    const current: CreateRaft = (options, dependencies) => {
      dependencies.random.below(2);
      return createRaft(options, dependencies);
    };
    expect(findDifference(released, current, seeds)).toContain('differ in the random draws');
  });

  it('another error code', () => {
    const current = withMethods((raft) => ({
      propose(data) {
        if (raft.leader === 0 && data.length > 0)
          throw new RaftError('RAFT_NOT_LEADER', 'planted', { retriable: true });
        raft.propose(data);
      },
    }));
    expect(findDifference(released, current, seeds)).toContain('differ in the error of propose');
  });

  it('an array of a Ready that is reused', () => {
    const current = withMethods((raft) => {
      let messages: unknown[] = [];
      return {
        ready() {
          const ready = raft.ready();
          const copy = [...ready.messages];
          messages = copy;
          return { ...ready, messages: copy };
        },
        advance() {
          messages.length = 0;
          raft.advance();
        },
      };
    });
    expect(findDifference(released, current, seeds)).toContain('differ in an earlier Ready');
  });
});
