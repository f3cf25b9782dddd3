import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildWholeProgram, type CliContext } from '@streambus/cli';
import { runCommand } from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';
import { brokerCommands } from '../src/cli/broker-commands.ts';
import { freePort, makeDirectory } from './cli-process.ts';

const commands = 'start dev config certs topics cluster users acls quotas transactions produce consume'.split(' ');

describe('help', () => {
  it('names every command, and shows how to begin', async () => {
    const { code, stdout, stderr } = await runCommand(['--help']);
    expect([code, stderr]).toEqual([0, '']);
    for (const command of commands) expect(stdout).toMatch(new RegExp(`^  ${command}\\b`, 'm'));
    expect(stdout).toContain('Examples:');
  });

  it.each(commands)('of %s goes to stdout', async (command) => {
    const { code, stdout, stderr } = await runCommand([...command.split(' '), '--help']);
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toMatch(new RegExp(`^Usage: streambus ${command} \\[options\\]`));
    expect(stdout).toContain('Examples:');
  });

  it('is also that of the help command', async () => {
    for (const command of ['topics', 'topics create']) {
      const { stdout } = await runCommand([...command.split(' '), '--help']);
      expect((await runCommand(['help', ...command.split(' ')])).stdout).toBe(stdout);
    }
  });

  it('without a command goes to stderr, as a mistake', async () => {
    const { code, stdout, stderr } = await runCommand([]);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain('Usage: streambus');
  });

  it('of start has a flag for every key that config prints, except for secrets', async () => {
    const keys = Object.keys(JSON.parse((await runCommand(['config', '--json'])).stdout));
    const program = await buildWholeProgram({} as CliContext, brokerCommands);
    const flags = program.commands.find((command) => command.name() === 'start')?.options.map(({ long }) => long);
    expect(keys.length).toBeGreaterThan(40);
    const secrets = keys.filter((key) => /^ssl\.(.*password|keystore\.key)$/.test(key));
    expect(secrets).toHaveLength(4);
    for (const key of keys) expect(flags?.includes(`--${key.replaceAll('.', '-')}`)).toBe(!secrets.includes(key));
  });
});

describe('--version', () => {
  it('prints it', async () => {
    expect(await runCommand(['--version'])).toEqual({
      code: 0,
      stdout: expect.stringMatching(/^\d+\.\d+\.\d+\S*\n$/),
      stderr: '',
    });
  });

  it.each(['topics -V', 'topics list --json --version', 'restore --version'])('is also read in %s', async (line) => {
    expect(await runCommand(line.split(' '))).toEqual(await runCommand(['--version']));
  });

  it.each(['-VbXk3', '-V', '--version', '-h'])('leaves the value %s to its option', async (value) => {
    const { stdout } = await runCommand(['config', '--json', '--cluster-id', value]);
    expect(JSON.parse(stdout)['cluster.id'].value).toBe(value);
  });

  it('is not read from the start of an argument', async () => {
    expect(await runCommand(['config', '-VbXk3'])).toMatchObject({ code: 2, stdout: '' });
  });
});

describe('config', () => {
  it('takes flag over --set over environment over file over preset over default, and says so', async () => {
    using directory = makeDirectory();
    const file = join(directory.path, 'broker.json');
    const five = ['node.id', 'num.partitions', 'group.max.size', 'max.connections', 'log.segment.bytes'] as const;
    const all = (value: number, keys: readonly string[]) => Object.fromEntries(keys.map((key) => [key, value]));
    writeFileSync(
      file,
      JSON.stringify(
        all(
          3_000_000,
          five.slice(0, 4).filter((key) => key !== 'num.partitions'),
        ),
      ),
    );
    const { code, stdout, stderr } = await runCommand(
      [
        'config',
        '--dev',
        '--json',
        '--config',
        file,
        '--node-id',
        '6',
        '--set',
        'node.id=5',
        '--set',
        'num.partitions=5',
      ],
      { environment: { STREAMBUS_NODE_ID: '4', STREAMBUS_NUM_PARTITIONS: '4', STREAMBUS_GROUP_MAX_SIZE: '4' } },
    );
    expect([code, stderr]).toEqual([0, '']);
    const effective = JSON.parse(stdout);
    expect(five.map((key) => effective[key])).toEqual([
      { value: '6', source: 'flag', from: 'flag --node-id' },
      { value: '5', source: 'set', from: '--set num.partitions' },
      { value: '4', source: 'environment', from: 'environment STREAMBUS_GROUP_MAX_SIZE' },
      { value: '3000000', source: 'file', from: `file ${file}` },
      { value: '16777216', source: 'preset', from: 'preset dev' },
    ]);
    expect(effective['data.dir']).toEqual({ value: './streambus-data', source: 'default', from: 'default' });
  });

  it('prints a table for people', async () => {
    const { stdout } = await runCommand(['config', '--kafka-listen', '[::1]:0']);
    expect(stdout).toMatch(/^KEY +VALUE +FROM$/m);
    expect(stdout).toMatch(/^kafka\.listen +\[::1\]:0 +flag --kafka-listen$/m);
  });

  it('takes the file from the environment too', async () => {
    using directory = makeDirectory();
    const file = join(directory.path, 'broker.json');
    writeFileSync(file, '{"node.id": 9}');
    const { stdout } = await runCommand(['config', '--json'], { environment: { STREAMBUS_CONFIG: file } });
    expect(JSON.parse(stdout)['node.id'].value).toBe('9');
  });

  it('takes a switch alone as true', async () => {
    const { stdout } = await runCommand(['config', '--json', '--listen-insecure', '--delete-topic-enable', 'false']);
    const effective = JSON.parse(stdout);
    expect([effective['listen.insecure'].value, effective['delete.topic.enable'].value]).toEqual(['true', 'false']);
  });
});

describe('a mistake is one line that says what to do, and exit code 2', () => {
  it.each<[string, readonly string[], string]>([
    ['unknown command', ['strat'], "streambus: unknown command 'strat' (Did you mean start?)\n"],
    [
      'an option before the command',
      ['--bootstrap', 'a:1', 'cluster', 'status'],
      'streambus: options come after the command: streambus cluster status --bootstrap a:1\n',
    ],
    ['unknown flag', ['start', '--node-ld', '1'], "streambus: unknown option '--node-ld' (Did you mean --node-id?)\n"],
    [
      'unknown key',
      ['start', '--set', 'node.ld=1'],
      'streambus: node.ld (in --set) is not a configuration key; did you mean node.id?\n',
    ],
    [
      'bad value',
      ['start', '--node-id', 'one'],
      'streambus: node.id is "one" (flag --node-id); allowed: an integer from 0 to 2147483647\n',
    ],
    [
      'values that conflict',
      ['dev', '--group-min-session-timeout-ms', '9', '--group-max-session-timeout-ms', '8'],
      'streambus: group.min.session.timeout.ms=9 is above group.max.session.timeout.ms=8; allowed: at most that\n',
    ],
    ['missing value', ['start', '--node-id'], "streambus: option '--node-id <N>' argument missing\n"],
    [
      'extra argument',
      ['config', 'all'],
      "streambus: too many arguments for 'config'. Expected 0 arguments but got 1: all.\n",
    ],
    ['missing topic', ['consume'], "streambus: missing required argument 'TOPIC'\n"],
    [
      'bad address',
      ['topics', 'list', '--bootstrap', 'here'],
      'streambus: --bootstrap "here" is not an address; allowed: HOST:PORT, or several separated by commas, such as 127.0.0.1:9092\n',
    ],
    [
      'bad choice',
      ['produce', 't', '--acks', '2'],
      "streambus: option '--acks <ACKS>' argument '2' is invalid. Allowed choices are 0, 1, all.\n",
    ],
    [
      'options that exclude each other',
      ['consume', 't', '--group', 'g', '--partition', '0'],
      'streambus: --group and --partition cannot be combined: the group assigns partitions\n',
    ],
  ])('%s', async (_, args, stderr) => {
    expect(await runCommand(args)).toEqual({ code: 2, stdout: '', stderr });
  });

  it('a file that does not exist, or is invalid', async () => {
    using directory = makeDirectory();
    const file = join(directory.path, 'broker.json');
    const missing = await runCommand(['start', '--config', file]);
    expect(missing.code).toBe(2);
    expect(missing.stderr).toMatch(/^streambus: the configuration file .*broker\.json cannot be read: .*\n$/);
    writeFileSync(file, '{"node.id": 1,\r\n\r\n"node.id": 2}');
    const broken = await runCommand(['start', '--config', file]);
    expect(broken.code).toBe(2);
    expect(broken.stderr).toMatch(
      /^streambus: the configuration file .* is invalid in line 3: node\.id is set again; it is set in line 1 already; .*\n$/,
    );
  });

  it('several mistakes are several lines', async () => {
    const { code, stderr } = await runCommand(['start', '--node-id', 'one', '--max-connections', '0']);
    expect([code, stderr.trimEnd().split('\n').length]).toEqual([2, 2]);
  });
});

describe('a broker that is not there', () => {
  it('is one line that says what to do, and exit code 1', async () => {
    // A port that was free a moment ago.
    const port = await freePort();
    const { code, stdout, stderr } = await runCommand(['topics', 'list', '--bootstrap', `127.0.0.1:${port}`]);
    expect([code, stdout]).toEqual([1, '']);
    expect(stderr).toMatch(
      /^streambus: cannot list topics: no Kafka broker responds: 127\.0\.0\.1:\d+ cannot be reached \(.*\); start one with "streambus dev", or name another with --bootstrap\n$/,
    );
  });
});
