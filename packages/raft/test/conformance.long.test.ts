import { execFileSync, spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { basename, relative } from 'node:path';
import { describe, expect, it } from 'vitest';
import { dataFilesBelow, runDataFile } from './conformance/run-file.ts';

/** The recordings belong to etcd, so they are not in this repository. They are the test data of this Go module. */
const etcdRaft = 'go.etcd.io/raft/v3@v3.7.0';

/** Here a leader that removes itself names a successor, which etcd's does not (docs/internals/specifications/raft.md). */
const withHandover = ['confchange_v1_remove_leader_stepdown.txt', 'confchange_v2_replace_leader_stepdown.txt'];

if (spawnSync('go', ['version']).error !== undefined) {
  it("etcd's recorded interactions", ({ skip }) => skip('this machine has no go'));
} else {
  const download = execFileSync('go', ['mod', 'download', '-json', etcdRaft], { cwd: tmpdir(), encoding: 'utf8' });
  const directory: string = JSON.parse(download).Dir;
  const recordings = dataFilesBelow(directory).map((file) => ({ file, name: relative(directory, file) }));
  const hasHandover = ({ file }: { readonly file: string }): boolean => withHandover.includes(basename(file));

  describe("etcd's recorded interactions", () => {
    it('are all there', () => expect(recordings).toHaveLength(41));

    it.each(recordings.filter((recording) => !hasHandover(recording)))('$name', ({ file }) => {
      expect(runDataFile(file).difference).toBeUndefined();
    });

    it.each(recordings.filter(hasHandover))('$name, until the leader steps down', ({ file }) => {
      const { expected = '', actual = '' } = runDataFile(file).difference ?? {};
      const untilStepDown = /^.*?Lead:0 State:StateFollower/s;
      expect(untilStepDown.exec(actual)?.[0]).toBe(untilStepDown.exec(expected)?.[0]);
      expect(actual).toContain('MsgTimeoutNow');
      expect(expected).not.toContain('MsgTimeoutNow');
    });
  });
}
