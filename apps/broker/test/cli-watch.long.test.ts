import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '@streambus/runtime/node';
import { useBroker, useDirectory } from '@streambus-testing/broker';
import { beforeAll, describe, expect, it } from 'vitest';
import { makeDirectory, runCli, startCli } from './cli-process.ts';
import { binaryCommand, hasTerminals, needsTerminal, startTerminal } from './terminal.ts';

const test = useBroker();
const directory = useDirectory();
let environment: { readonly STREAMBUS_BOOTSTRAP: string };

beforeAll(async () => {
  environment = { STREAMBUS_BOOTSTRAP: test.broker.bootstrap };
  await test.run('topics create orders');
  await test.run('groups reset \u001b[5;5Hevil orders --to-end --yes');
});

const watch = ['cluster', 'watch', '--interval', '1'];

describe.runIf(hasTerminals)(`on a terminal ${needsTerminal}`, () => {
  it.each([
    ['q', 'q'],
    ['Ctrl-C', '\u0003'],
  ])('it shows new records, fits itself to the size, and %s ends it', async (_, key) => {
    const tty = join(directory, 'tty');
    const command = `tty > '${tty}'; ${binaryCommand} ${watch.join(' ')}`;
    await using terminal = startTerminal(command, { environment });
    await terminal.shows(/\[\?1049h.*controller 1 .*q quits.*no problems/s);
    await terminal.shows(/\\u001b\[5;5Hevil/);
    await runCli(['produce', 'orders'], { environment, input: 'x\n'.repeat(5000) });
    await terminal.shows(/[1-9]\d* +orders/);
    execFileSync('stty', ['-F', readFileSync(tty, 'utf8').trim(), 'cols', '30', 'rows', '10']);
    await terminal.shows(/BROKER {2}STATUS {2}ADDRESS +…/);
    terminal.type(key);
    expect(await terminal.ended).toBe(0);
    // The screen from before is back, with a cursor.
    expect(terminal.output()).toMatch(/\[\?25h.\[\?1049l$/);
    expect(terminal.output()).not.toContain('\u001b[5;5H');
  });
});

it('prints a line each time into a pipe, and ends with its reader', async () => {
  await using cli = startCli(watch, { environment });
  await cli.line(
    /^\S+Z controller=1 brokers=1\/1 partitions=\d+ records\/s=- lag=\d+ problems=0\n\S+Z .* records\/s=\d+ /,
  );
  cli.process.stdout.destroy();
  expect((await cli.ended).code).toBe(0);
});

it('prints JSON, and reports a cluster that is gone', async () => {
  using own = makeDirectory();
  const listen = ['--kafka-listen', '127.0.0.1:0', '--admin-listen', 'none'];
  await using mortal = startCli(['start', '--data-dir', own.path, ...listen]);
  const [, bootstrap = ''] = await mortal.line(/ready kafka=(\S+)/);
  await using cli = startCli([...watch, '--json', '--bootstrap', bootstrap]);
  const [line = ''] = await cli.line(/^.*\n/);
  expect(JSON.parse(line)).toMatchObject({
    controller: 1,
    problems: [],
    failure: null,
    brokers: [{ status: 'active' }],
  });
  mortal.process.kill('SIGSTOP');
  await cli.line(/"failure":"no response since \d\d:\d\d:\d\d UTC"/);
  mortal.process.kill('SIGCONT');
  await cli.line(/"failure":"no response.*\n.*"failure":null/);
  mortal.process.kill('SIGKILL');
  await cli.line(/"failure":"cannot watch the cluster: no Kafka broker responds/);
  cli.process.kill('SIGTERM');
  expect(await cli.ended).toMatchObject({ code: 0, stderr: '' });
});

it('fails at once when there is no cluster', async () => {
  const { code, stderr } = await runCli([...watch, '--bootstrap', `127.0.0.1:${await freePort()}`]);
  expect([code, stderr]).toEqual([
    1,
    expect.stringMatching(/^streambus: cannot watch the cluster: no Kafka broker responds/),
  ]);
});
