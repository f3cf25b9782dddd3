import { describe, expect, it } from 'vitest';
import type { RaftNodeOptions } from '../api/options.ts';
import { resolveOptions } from './settings.ts';

const options: RaftNodeOptions = { clusterId: 'c', nodeId: 1, storage: 'memory' };

describe('options', () => {
  it('have defaults that fit each other', () => {
    expect(resolveOptions(options)).toMatchObject({
      tickIntervalMs: 100,
      electionTimeoutTicks: 10,
      heartbeatTimeoutTicks: 1,
      maxQueuedProposalBytes: 32 * 1024 * 1024,
      snapshotAfterBytes: 16 * 1024 * 1024,
      maxLogBytes: 64 * 1024 * 1024,
    });
  });

  it.each<[Partial<RaftNodeOptions>, string]>([
    [{ clusterId: '' }, 'clusterId of createRaftNode is ""; it must be a string of 1 to 255 characters'],
    [{ nodeId: 0 }, 'nodeId of createRaftNode is 0; it must be an integer from 1 to 9007199254740989'],
    [{ nodeId: 1.5 }, 'nodeId of createRaftNode is 1.5; it must be an integer from 1 to 9007199254740989'],
    [{ storage: { folder: '' } }, 'storage.folder of createRaftNode is ""; it must be a non-empty string'],
    [{ storage: {} }, 'directory of storage is missing'],
    [{ storage: { directory: 'a', folder: 'b' } }, 'directory of storage is "a" and folder "b"; give only one of them'],
    [{ tickIntervalMs: 0 }, 'tickIntervalMs of createRaftNode is 0; it must be an integer from 1 to 60000'],
    [{ heartbeatTimeoutTicks: 10 }, 'heartbeatTimeoutTicks is 10 and electionTimeoutTicks 10; the first must be less'],
    [
      { maxLogBytes: 10, snapshotAfterBytes: 20 },
      'maxLogBytes is 10 and snapshotAfterBytes 20; the first must not be less',
    ],
    [
      { maxProposalBytes: 2 ** 30 },
      'maxProposalBytes of createRaftNode is 1073741824; it must be an integer from 1 to 33554432',
    ],
  ])('%j are refused by name', (wrong, message) => {
    expect(() => resolveOptions({ ...options, ...wrong })).toThrow(message);
  });
});
