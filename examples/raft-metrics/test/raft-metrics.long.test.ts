import { fileURLToPath } from 'node:url';
import { freePort } from '@streambus/runtime/node';
import { makeTemporaryDirectory, startLineProcess } from '@streambus-testing/processes';
import { expect, it } from 'vitest';

it('serves the metrics and the status of its node', async () => {
  await using directory = await makeTemporaryDirectory();
  const main = fileURLToPath(new URL('../src/main.ts', import.meta.url));
  const ports = [`${await freePort()}`, `${await freePort()}`];
  await using program = startLineProcess(process.execPath, [
    '--conditions=@streambus/source',
    main,
    directory.path,
    ...ports,
  ]);
  await program.until('its address', (lines) => lines.length > 0, 60_000);
  const url = new URL(`${program.lines[0]}`);
  const metrics = (await (await fetch(url)).text()).split('\n');
  const { node: status } = (await (await fetch(new URL('/status', url))).json()) as { node: { applied: number } };
  expect(status).toMatchObject({ role: 'leader', progress: { 1: { match: status.applied } } });
  expect(metrics).toEqual(
    expect.arrayContaining([
      'raft_running 1',
      'raft_is_leader 1',
      'raft_removed 0',
      'raft_store_rows 1',
      'raft_store_table_bytes{table="counters"} 9',
      'raft_store_waiting_transactions 0',
      `raft_applied_index ${status.applied}`,
      'raft_member_lag_entries{member="1"} 0',
      expect.stringMatching(/^raft_commit_seconds_count [1-9]/),
    ]),
  );
});
