import { describe, expect, it } from 'vitest';
import type { RaftOptions } from '../api/options.ts';
import { nodeId } from '../types/identifiers.ts';
import { toSettings } from './settings.ts';

const required = { id: nodeId(1), electionTimeoutTicks: 10, heartbeatTimeoutTicks: 1 };
const mebibyte = 2 ** 20;

describe('settings', () => {
  it('have the documented defaults', () => {
    expect(toSettings(required)).toEqual({
      ...required,
      applied: undefined,
      confState: undefined,
      strict: false,
      maxMessageBytes: mebibyte,
      maxCommittedBytesPerReady: mebibyte,
      maxUncommittedBytes: 64 * mebibyte,
      maxInflightMessages: 256,
      maxInflightBytes: 64 * mebibyte,
      probeTimeoutTicks: 0,
      maxPendingReads: 4096,
      asyncStorageWrites: false,
      applyBeforeStored: false,
      checkQuorum: true,
      preVote: true,
      guardCommitted: false,
      disableProposalForwarding: false,
      disableConfChangeValidation: false,
      stepDownOnRemoval: true,
      readOnlyMode: 'safe',
    });
  });

  it('derive valid byte limits from any maxMessageBytes', () => {
    expect(toSettings({ ...required, maxMessageBytes: 0 }).maxCommittedBytesPerReady).toBe(1);
    expect(toSettings({ ...required, maxMessageBytes: 100 * mebibyte }).maxInflightBytes).toBe(100 * mebibyte);
  });

  it('accept an infinite maxInflightBytes', () => {
    expect(toSettings({ ...required, maxInflightBytes: Infinity }).maxInflightBytes).toBe(Infinity);
  });

  it.each<[object, string]>([
    [{ id: 0 }, 'id is 0; it must be an integer from 1 to 2^53-1'],
    [{ heartbeatTimeoutTicks: 0 }, 'heartbeatTimeoutTicks is 0; it must be an integer from 1'],
    [{ electionTimeoutTicks: 1 }, 'electionTimeoutTicks is 1; it must be above heartbeatTimeoutTicks, 1'],
    [{ maxInflightMessages: 1.5 }, 'maxInflightMessages is 1.5; it must be an integer from 1'],
    [{ maxMessageBytes: 10, maxInflightBytes: 9 }, 'maxInflightBytes is 9; it must not be below maxMessageBytes, 10'],
    [{ maxInflightBytes: Number.NaN }, 'maxInflightBytes is NaN'],
    [{ readOnlyMode: 'leaseBased', checkQuorum: false }, 'a lease needs checkQuorum'],
    [{ id: 0, preVote: 'yes' }, 'preVote of createRaft is'],
  ])('refuse %o', (options, message) => {
    expect(() => toSettings({ ...required, ...options } as RaftOptions)).toThrow(
      expect.objectContaining({ code: 'RAFT_OPTIONS_INVALID', message: expect.stringContaining(message) }),
    );
  });
});
