import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { given } from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';
import { onFreePorts, ready, startBroker } from './cli-broker.ts';
import { makeDirectory, runCli } from './cli-process.ts';

describe('start', () => {
  it('prints one line when clients can produce, nothing more on stdout, and ends in order on SIGTERM', async () => {
    using directory = makeDirectory();
    const data = join(directory.path, 'data');
    const { cli, bootstrap, admin } = await startBroker('start', '--data-dir', data);
    await using _ = cli;
    expect(bootstrap).toMatch(/^127\.0\.0\.1:[1-9]\d*$/);
    expect(cli.stdout()).toMatch(ready);
    expect(existsSync(data)).toBe(true);
    const [, , , , , url = ''] = given(ready.exec(cli.stdout()));
    expect(url).toBe(`http://${admin}/`);
    const page = await fetch(url, { headers: { accept: 'text/html' } });
    expect([page.status, await page.text()]).toEqual([200, expect.stringContaining('<title>StreamBus</title>')]);
    const health = await fetch(`http://${admin}/health/ready`);
    expect([health.status, await health.json()]).toMatchObject([200, { status: 'ready' }]);
    cli.process.kill('SIGTERM');
    const { code, stdout } = await cli.ended;
    expect([code, stdout.trimEnd().split('\n').length]).toEqual([0, 1]);
  });

  it('a directory or a port in use is one clear line and exit code 1', async () => {
    using directory = makeDirectory();
    const { cli, bootstrap } = await startBroker('start', '--data-dir', directory.path);
    await using _ = cli;
    const locked = await runCli(['start', ...onFreePorts, '--data-dir', directory.path]);
    const taken = await runCli(['start', '--storage', 'memory', '--kafka-listen', bootstrap, '--admin-listen', 'none']);
    const oneLine = {
      code: 1,
      stdout: '',
      stderr: expect.stringMatching(/^streambus: the broker cannot start: .+\n$/),
    };
    expect([locked, taken]).toEqual([oneLine, oneLine]);
    expect(locked.stderr).toMatch(new RegExp(`${directory.path} is in use by process ${cli.process.pid}\\b`));
    const holder = `process ${cli.process.pid} (node streambus.js start --kafka-listen 127.0.0.1:0 `;
    expect(taken.stderr).toContain(`kafka.listen is ${bootstrap}, and ${holder}`);
    expect(taken.stderr).toMatch(
      /; stop that process, or choose another port, such as --kafka-listen 127\.0\.0\.1:\d+\n$/,
    );
    expect(await runCli(['topics', 'create', 'unharmed', '--bootstrap', bootstrap])).toMatchObject({ code: 0 });
  });

  it('starts again on its directory after kill -9, with what was acknowledged and without topics on first use', async () => {
    using directory = makeDirectory();
    const first = await startBroker('start', '--data-dir', directory.path, '--auto-create-topics-enable');
    await runCli(['produce', 'orders', '--bootstrap', first.bootstrap], { input: 'one\ntwo\n' });
    first.cli.process.kill('SIGKILL');
    await first.cli.ended;
    const second = await startBroker('start', '--data-dir', directory.path);
    await using _ = second.cli;
    const { stdout } = await runCli([
      'consume',
      'orders',
      '--bootstrap',
      second.bootstrap,
      '--from-beginning',
      '--exit-on-end',
    ]);
    expect(stdout).toBe('one\ntwo\n');
    const refused = await runCli(['produce', 'nowhere', '--bootstrap', second.bootstrap], { input: 'x\n' });
    expect([refused.code, refused.stderr]).toEqual([
      1,
      expect.stringMatching(/^streambus: cannot produce to nowhere: UNKNOWN_TOPIC_OR_PARTITION: .*topics create.*\n$/),
    ]);
  });
});

describe('dev', () => {
  it('creates topics on first use, and logs only what needs attention', async () => {
    const { cli, bootstrap, admin, data } = await startBroker('dev', '--storage', 'memory', '--admin-listen', 'none');
    await using _ = cli;
    expect([admin, data]).toEqual(['none', 'memory']);
    expect(await runCli(['produce', 'fresh', '--bootstrap', bootstrap], { input: 'x\n' })).toEqual({
      code: 0,
      stdout: '',
      stderr: '',
    });
    cli.process.kill('SIGTERM');
    expect(await cli.ended).toMatchObject({ code: 0, stderr: '' });
  });
});
