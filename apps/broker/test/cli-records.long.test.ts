import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { open as openFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createNodeDisk } from '@streambus/runtime/node';
import { startCommand, useBroker } from '@streambus-testing/broker';
import { beforeAll, describe, expect, it } from 'vitest';
import { binary, makeDirectory, runCli, startCli } from './cli-process.ts';

function hasGnuTail(): boolean {
  return spawnSync('tail', ['--version'], { encoding: 'utf8' }).stdout?.includes('GNU') === true;
}

const test = useBroker();
const { run } = test;

/** What a topic has, as text or in another way. */
async function read(topic: string, ...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await run(['consume', topic, '--from-beginning', '--exit-on-end', ...args]);
  expect([code, stderr]).toEqual([0, '']);
  return stdout;
}

async function send(topic: string, input: string | Buffer, ...args: readonly string[]): Promise<void> {
  expect(await run(['produce', topic, ...args], input)).toEqual({ code: 0, stdout: '', stderr: '' });
}

describe('produce reads what lines mean', () => {
  const written = 'Zürich\r\n\r\nlast';
  it.each([
    ['CRLF', Buffer.from(written)],
    ['UTF-8 with a byte-order mark', Buffer.from(`\uFEFF${written}`)],
    ['UTF-16, little-endian', Buffer.from(`\uFEFF${written}`, 'utf16le')],
    ['UTF-16, big-endian', Buffer.from(`\uFEFF${written}`, 'utf16le').swap16()],
  ])('of %s', async (name, input) => {
    const topic = `lines-${name.replaceAll(/\W/g, '')}`;
    await send(topic, input);
    expect(await read(topic)).toBe('Zürich\n\nlast\n');
  });

  it('and refuses UTF-16 that is none', async () => {
    const { code, stderr } = await run(['produce', 'half'], Buffer.from([0xff, 0xfe, 0x00, 0xd8, 0x61, 0x00]));
    expect(code).toBe(1);
    expect(stderr).toBe(
      'streambus: cannot produce to half: stdin is not UTF-16LE text; allowed: UTF-8, or UTF-16 with a byte-order mark\n',
    );
  });
});

describe('files and expressions', () => {
  it('rows of a file become records, which a filter finds and a format prints', async () => {
    using directory = makeDirectory();
    const csv = join(directory.path, 'customers.csv');
    writeFileSync(csv, '\uFEFFid;name\r\n202201180000000014;"Ann ""A"""\r\n\r\n0012;Zoë\r\n');
    await send('customers', '', csv, '--csv', '--key-field', 'id');
    expect(await read('customers', '--format', '%k %o %v\\n')).toBe(
      '202201180000000014 0 {"id":"202201180000000014","name":"Ann \\"A\\""}\n0012 1 {"id":"0012","name":"Zoë"}\n',
    );
    expect(await read('customers', '--filter', 'value.name contains zoë', '--format', '%k')).toBe('0012');
    const line = await read('customers', '--max-messages', '1', '--json-values');
    expect(JSON.parse(line).value).toEqual({ id: '202201180000000014', name: 'Ann "A"' });

    expect(await run(['produce', '--topic', 'named', csv, '-', '--key', 'same'], 'last')).toMatchObject({ code: 0 });
    expect(await read('named', '--key-separator', ' ')).toMatch(/^same id;name\n.*same last\n$/s);
    const missing = await run(['produce', 'customers', 'none.csv']);
    expect(missing.stderr).toBe('streambus: the file none.csv cannot be read: it does not exist\n');
    const broken = join(directory.path, 'broken.json');
    writeFileSync(broken, '{"value":"a"}\n{');
    const refused = await run(['produce', 'customers', broken, '--from-json']);
    expect(refused.stderr).toContain(`${broken}, line 2 is not valid JSON`);
    expect(await read('customers', '--format', '%o\\n')).toBe('0\n1\n');
  });

  it.skipIf(process.platform !== 'linux')(
    'ends at a signal while a named pipe has no writer (needs Linux)',
    async () => {
      using directory = makeDirectory();
      const pipe = join(directory.path, 'pipe');
      spawnSync('mkfifo', [pipe]);
      const address = test.broker.bootstrap;
      await using cli = startCli(['produce', 'piped', '-', pipe, '--bootstrap', address], { input: 'one\n' });
      await expect.poll(() => read('piped').catch(() => '')).toBe('one\n');
      cli.process.kill('SIGINT');
      expect(await cli.ended).toMatchObject({ code: 1, stderr: expect.stringContaining('interrupted by SIGINT') });
    },
  );

  it.each([[[]], [['--group', 'both']]])('several topics are read together, with %j', async (args) => {
    const [a, b] = [`a${args.length}`, `b${args.length}`];
    await send(a, '1\n2\n3\n');
    await send(b, '4\n');
    const lines = (await read(a, b, ...args, '--format', '%t:%v\\n')).trim().split('\n');
    expect(lines.toSorted()).toEqual([`${a}:1`, `${a}:2`, `${a}:3`, `${b}:4`]);
  });

  it('a group continues behind the last record that was printed', async () => {
    await send('filtered', 'a1\nb1\na2\nb2\n');
    const next = (filter: string): Promise<string> =>
      read('filtered', '--group', 'g', '--max-messages', '1', '--filter', filter);
    expect([await next('a'), await next('b'), await next('b')]).toEqual(['a1\n', 'b1\n', 'b2\n']);
  });

  it('text in an unmarked encoding is sent as it is, with a warning', async () => {
    const { code, stderr } = await run(['produce', 'latin'], Buffer.from('a\nZürich\n', 'latin1'));
    expect([code, stderr]).toEqual([0, expect.stringMatching(/^streambus: line 2 is not UTF-8 text, .*\n$/)]);
  });

  it('each file gets its own warning', async () => {
    using directory = makeDirectory();
    const paths = ['first.txt', 'second.txt'].map((name) => join(directory.path, name));
    for (const path of paths) writeFileSync(path, 'Zürich\nGenève\n', 'latin1');
    const { stderr } = await run(['produce', 'latin', ...paths]);
    expect(stderr.trimEnd().split('\n')).toEqual(paths.map((path) => expect.stringContaining(`${path}, line 1`)));
  });
});

it.each([
  ['checked', 2],
  ['sent', 3],
])('produce fails when it is interrupted while a file is %s', async (_, openings) => {
  using directory = makeDirectory();
  const path = join(directory.path, 'lines.txt');
  writeFileSync(path, `${'x'.repeat(999)}\n`.repeat(600));
  const disk = createNodeDisk();
  let opened = 0;
  const open: typeof disk.open = (name, mode) => {
    if (name === path && ++opened === openings) command.stop('SIGTERM');
    return disk.open(name, mode);
  };
  const command = startCommand(['produce', 'interrupted', path, '--bootstrap', test.broker.bootstrap], {
    disk: { ...disk, open },
  });
  const stderr = expect.stringContaining(`interrupted by SIGTERM while reading ${path}`);
  expect(await command.ended).toMatchObject({ code: 1, stderr });
});

it('produce fails when it is interrupted while stdin is redirected from a file', async () => {
  using directory = makeDirectory();
  const path = join(directory.path, 'lines.txt');
  // The first line causes a warning, which shows that reading has begun.
  writeFileSync(path, `\0\n${'x\n'.repeat(5_000_000)}`);
  await using file = await openFile(path);
  const child = spawn(process.execPath, [binary, 'produce', 'redirected', '--bootstrap', test.broker.bootstrap], {
    stdio: [file.fd, 'ignore', 'pipe'],
  });
  let stderr = '';
  child.stderr?.on('data', (chunk) => (stderr += chunk)).once('data', () => child.kill('SIGTERM'));
  expect(await once(child, 'close')).toEqual([1, null]);
  expect(stderr).toContain('interrupted by SIGTERM while reading stdin');
});

it.each([
  ['a pipe', false, 1, 'interrupted by SIGTERM while reading stdin (records sent before: 1)'],
  ['a terminal', true, 0, 'sent'],
])('a signal ends produce from %s', async (_, isTerminal, code, text) => {
  const topic = `signal-${code}`;
  const command = startCommand(['produce', topic, '--bootstrap', test.broker.bootstrap], { isTerminal });
  command.stdin.write('one\ntw');
  await expect.poll(() => read(topic).catch(() => '')).toBe('one\n');
  command.stop('SIGTERM');
  expect(await command.ended).toMatchObject({ code, stderr: expect.stringContaining(text) });
  expect(await read(topic)).toBe('one\n');
});

it.each(['--max-messages 2', '--timeout-ms 600000', '--max-messages 2 --group cut'])(
  'consume %s fails when a signal ends it early',
  async (options) => {
    const topic = `cut${options.replaceAll(' ', '')}`;
    await send(topic, 'one\n');
    const args = ['consume', topic, '--from-beginning', ...options.split(' '), '--bootstrap', test.broker.bootstrap];
    const command = startCommand(args);
    await expect.poll(command.stdout).toBe('one\n');
    command.stop('SIGINT');
    const stderr = 'streambus: interrupted by SIGINT before the end (records printed: 1)\n';
    expect(await command.ended).toMatchObject({ code: 1, stderr });
  },
);

it('consume --exit-on-end fails when a signal comes before the end', async () => {
  await send('export', 'one\n');
  const command = startCommand([
    'consume',
    'export',
    '--from-beginning',
    '--exit-on-end',
    '--bootstrap',
    test.broker.bootstrap,
  ]);
  command.stop('SIGTERM');
  const stderr = 'streambus: interrupted by SIGTERM before the end (records printed: 0)\n';
  expect(await command.ended).toEqual({ code: 1, stdout: '', stderr });
});

it('on a terminal, a command that waits for new records says so', async () => {
  await run(['topics', 'create', 'quiet']);
  const command = startCommand(['consume', 'quiet', '--bootstrap', test.broker.bootstrap], { isTerminal: true });
  await expect.poll(command.stderr).not.toBe('');
  command.stop('SIGINT');
  const { code, stderr } = await command.ended;
  expect(code).toBe(0);
  expect(stderr).toContain('waiting for new records; --from-beginning shows those that are there, and Ctrl-C ends\n');
});

describe('whole records', () => {
  it('go from topic to topic as JSON, with keys, tombstones, headers, bytes, partitions and timestamps', async () => {
    await run(['topics', 'create', 'from', 'to', '--partitions', '3', '--config', 'retention.ms=-1']);
    const records = [
      { partition: 2, timestamp: 1_700_000_000_000, key: 'k', value: 'v', headers: [{ key: 'h', value: '1' }] },
      { partition: 2, timestamp: 1_700_000_000_001, key: 'k', value: null, headers: [] },
      {
        partition: 2,
        timestamp: 5,
        key: null,
        value: { base64: '/wANCg==' },
        headers: [
          { key: 'h', value: null },
          { key: 'h', value: '' },
        ],
      },
    ];
    await send('from', records.map((record) => `${JSON.stringify(record)}\n`).join(''), '--from-json');
    const copied = await read('from', '--json');
    expect(
      copied
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line)),
    ).toEqual(records.map((record, offset) => ({ topic: 'from', offset, ...record })));
    await send('to', copied, '--from-json');
    expect(await read('to', '--json')).toBe(copied.replaceAll('"topic":"from"', '"topic":"to"'));
  });

  it('are lines of text in the notation of Kafka, for both commands', async () => {
    const lines = 'h1:v1,h2:NIL\tk1\tv1\nNO_HEADERS\tk2\tNIL\n';
    const parse = ['parse.headers=true', 'parse.key=true', 'null.marker=NIL'].flatMap((each) => ['--property', each]);
    await send('text', lines, ...parse);
    const print = ['print.headers=true', 'print.key=true', 'null.literal=NIL'].flatMap((each) => ['--property', each]);
    expect(await read('text', ...print)).toBe(lines);
    expect(await read('text', '--key-separator', ': ', '--null', '-')).toBe('k1: v1\nk2: -\n');
  });

  it('that cannot be read, or have a partition that does not exist, are named by their line', async () => {
    const refused = await run(['produce', 'json', '--from-json'], '{"value":"1"}\n{"valeu":"2"}\n');
    expect([refused.code, refused.stderr]).toEqual([
      1,
      'streambus: line 2 has the field "valeu"; allowed: key, value, headers, partition, timestamp; did you mean value? (records sent before: 1)\n',
    ]);
    const misplaced = await run(['produce', 'json', '--from-json'], '{"value":"1"}\n{"value":"2","partition":9}\n');
    expect([misplaced.code, misplaced.stderr]).toEqual([
      1,
      expect.stringMatching(
        /partition 9 does not exist; allowed: 0 to 0 \(records sent before: 1; first line not acknowledged: 2\)\n$/,
      ),
    ]);
    expect(await read('json')).toBe('1\n1\n');
    const partition = await run(['produce', 'json', '--partition', '9'], 'x\n');
    expect([partition.code, partition.stderr]).toEqual([
      1,
      'streambus: --partition is 9, and json has 1; allowed: 0 to 0\n',
    ]);
  });

  it('that are too large are counted apart from those that were sent', async () => {
    await run(['topics', 'create', 'small', '--config', 'max.message.bytes=1000']);
    const lines = Array.from({ length: 100 }, (_, index) => `${index} ${'x'.repeat(200)}`);
    await send('small', lines.join('\n'));
    expect((await read('small')).trimEnd().split('\n')).toEqual(lines);
    const { code, stderr } = await run(['produce', 'small'], `one\ntwo\n${'x'.repeat(2000)}\nfour\n`);
    expect([code, stderr]).toEqual([
      1,
      'streambus: cannot produce to small: MESSAGE_TOO_LARGE: a record is larger than the topic allows (max.message.bytes) (records sent before: 2; first line not acknowledged: 3)\n',
    ]);
    expect((await read('small')).split('\n').slice(100)).toEqual(['one', 'two', '']);
  });

  it('that fail in one of several files are named by file and line', async () => {
    await run(['topics', 'create', 'several', '--config', 'max.message.bytes=1000']);
    await using directory = await makeDirectory();
    const [first, second] = [join(directory.path, 'a.txt'), join(directory.path, 'b.txt')];
    writeFileSync(first, `one\ntwo\n${'x'.repeat(2000)}\n`);
    writeFileSync(second, 'four\n');
    const { stderr } = await run(['produce', 'several', first, second]);
    expect(stderr).toContain(`first line not acknowledged: 3 of ${first})`);
  });
});

describe('consume begins', () => {
  beforeAll(async () => {
    await run(['topics', 'create', 'starts', '--partitions', '2', '--config', 'retention.ms=-1']);
    const records = Array.from({ length: 10 }, (_, index) => {
      return `${JSON.stringify({ partition: index % 2, timestamp: 1_790_000_000_000 + index * 1000, value: `${index}` })}\n`;
    });
    await send('starts', records.join(''), '--from-json');
  });
  const from = async (...args: readonly string[]): Promise<readonly string[]> => {
    const { stdout, stderr } = await run(['consume', 'starts', '--exit-on-end', ...args]);
    expect(stderr).toBe('');
    return stdout.split('\n').slice(0, -1).sort();
  };

  it('at an offset, a time, or before the end, in one partition or all', async () => {
    expect(await from('--offset', '4')).toEqual(['8', '9']);
    expect(await from('--offset', '3', '--partition', '1')).toEqual(['7', '9']);
    expect(await from('--offset', 'earliest', '--partition', '1')).toHaveLength(5);
    expect(await from('--since', '1790000007000')).toEqual(['7', '8', '9']);
    expect(await from('--since', '2026-09-21T14:13:28Z')).toEqual(['8', '9']);
    expect(await from('--last', '1')).toEqual(['8', '9']);
    expect(await from('--last', '2', '--partition', '0')).toEqual(['6', '8']);
    expect(await from('--last', '99')).toHaveLength(10);
  });

  it('and refuses an offset that no partition has reached', async () => {
    const { code, stderr } = await run(['consume', 'starts', '--partition', '1', '--offset', '6']);
    expect([code, stderr]).toEqual([
      1,
      'streambus: --offset is 6, and the next record of starts-1 gets offset 5; allowed: 0 to 5\n',
    ]);
  });
});

it('a command prints more than a pipe holds, also to a reader that is slow', async () => {
  await run(['topics', 'create', 'wide', '--partitions', '1000']);
  // The shell reads a byte at a time.
  const pipeline = '"$0" "$1" topics describe wide --json --bootstrap "$2" | while IFS= read -r l; do echo "$l"; done';
  const args = ['-c', pipeline, process.execPath, binary, test.broker.bootstrap];
  const { stdout } = await promisify(execFile)('sh', args);
  expect(() => JSON.parse(stdout)).not.toThrow();
  expect(stdout.length).toBeGreaterThan(65_536);
});

describe('consume ends', () => {
  // Without GNU tail it ends with the next record.
  it.skipIf(!hasGnuTail())('when its reader has gone, though no record comes any more (needs GNU tail)', async () => {
    await send('ends', 'one\n');
    const pipeline = '"$0" "$1" consume ends --from-beginning --bootstrap "$2" | head -n 1';
    const { stdout, stderr } = await promisify(execFile)('sh', [
      '-c',
      pipeline,
      process.execPath,
      binary,
      test.broker.bootstrap,
    ]);
    expect([stdout, stderr]).toEqual(['one\n', '']);
  });

  it('on SIGTERM while its reader does not read', async () => {
    await send('unread', `${'x'.repeat(900_000)}\n`);
    await using cli = startCli(['consume', 'unread', '--from-beginning', '--bootstrap', test.broker.bootstrap]);
    const exit = once(cli.process, 'exit');
    cli.process.stdout.once('data', () => {
      cli.process.stdout.pause();
      cli.process.kill('SIGTERM');
    });
    expect(await exit).toEqual([0, null]);
    expect((await cli.ended).stdout.length).toBeLessThan(900_000);
  });

  it.skipIf(!existsSync('/dev/full'))(
    'with exit code 1 when the disk is full, and commits nothing then (needs /dev/full)',
    async () => {
      await send('full', 'one\n');
      const args =
        `consume full --group full --from-beginning --exit-on-end --bootstrap ${test.broker.bootstrap}`.split(' ');
      const command = ['-c', '"$0" "$@" > /dev/full', process.execPath, binary, ...args];
      await expect(promisify(execFile)('sh', command)).rejects.toMatchObject({
        code: 1,
        stderr: expect.stringMatching(/^streambus: cannot write to stdout: ENOSPC.*\n$/),
      });
      expect((await runCli(args)).stdout).toBe('one\n');
    },
  );

  it('when no record has come for --timeout-ms', async () => {
    await send('idle', 'old\n');
    expect(await run(['consume', 'idle', '--timeout-ms', '50'])).toMatchObject({ code: 0, stdout: '' });
  });

  it('with an error when --timeout-ms expires before the end of --exit-on-end', async () => {
    await send('unreached', 'one\n');
    const { code, stderr } = await run('consume unreached --group late --exit-on-end --timeout-ms 1');
    expect([code, stderr]).toEqual([1, expect.stringContaining('the end was not reached')]);
  });
});

describe('names', () => {
  it('that are mistyped get a suggestion, in every command that takes a topic', async () => {
    await run(['topics', 'create', 'invoices']);
    for (const [command, ...args] of [
      ['consume'],
      ['topics', 'describe'],
      ['topics', 'delete'],
      ['topics', 'alter', '--partitions', '2'],
    ] as const) {
      const { code, stderr } = await run([command, ...args, 'invoces']);
      expect([code, stderr]).toEqual([
        1,
        expect.stringMatching(/UNKNOWN_TOPIC_OR_PARTITION: there is no topic invoces; did you mean invoices\? .*\n$/),
      ]);
    }
    const setting = await run(['topics', 'create', 'typo', '--config', 'retention.mss=1']);
    expect(setting.stderr).toMatch(/there is no setting retention\.mss; did you mean retention\.ms\?\n$/);
    const change = async (key: string): Promise<string> =>
      (await run(['cluster', 'settings', '--set', `${key}=1`])).stderr;
    expect(await change('log.retentoin.ms')).toMatch(/log\.retentoin\.ms .*did you mean log\.retention\.ms\?\n$/);
    expect(await change('log.dirs')).toMatch(/log\.dirs is not .*, which StreamBus calls data\.dir\n$/);
    expect(await change('node.id')).toMatch(/node\.id cannot be changed while brokers run; /);
  });

  it('in the id of a broker make cluster settings fail', async () => {
    expect(await run(['cluster', 'settings', '--broker', '7'])).toMatchObject({
      code: 1,
      stdout: '',
      stderr: 'streambus: cannot show the settings of broker 7: it is not a member of the cluster\n',
    });
  });

  it('of Kafka’s flags are taken', async () => {
    const kafka = ['--bootstrap-server', test.broker.bootstrap, '--topic', 'kafka'];
    const created = await runCli(['topics', '--create', ...kafka, '--partitions', '2', '--replication-factor', '1']);
    expect(created.stdout).toBe('created kafka\n');
    expect((await runCli(['topics', '--alter', ...kafka, '--partitions', '3'])).stdout).toBe('changed kafka\n');
    expect((await runCli(['topics', '--describe', ...kafka])).stdout).toMatch(/^2 +1 +1 +1 +0 +0$/m);
    await runCli(['produce', ...kafka, '--request-required-acks', '-1'], { input: 'x\n' });
    const read = await runCli(['consume', ...kafka, '--from-beginning', '--max-messages', '1']);
    expect(read).toEqual({ code: 0, stdout: 'x\n', stderr: '' });
  });
});

describe('topics alter', () => {
  const settings = async (): Promise<unknown> => {
    const [topic] = JSON.parse((await run(['topics', 'describe', 'altered', '--json'])).stdout);
    return { partitions: topic.partitions.length, ...topic.configs };
  };

  it('changes everything or nothing, and shows it before with --dry-run', async () => {
    await run(['topics', 'create', 'altered', '--partitions', '2', '--config', 'retention.ms=5000']);
    const changes = ['--partitions', '3', '--config', 'retention.ms=6000'];
    const plan = await run(['topics', 'alter', 'altered', ...changes, '--dry-run']);
    expect(plan.stdout).toMatch(/^TOPIC .*\naltered +partitions +2 +3\naltered +retention\.ms +5000 +6000\n$/);
    expect(await run(['topics', 'alter', 'altered', '--partitions', '1', ...changes.slice(2)])).toMatchObject({
      code: 1,
    });
    expect(await run(['topics', 'alter', 'altered', ...changes.slice(0, 3), 'retention.ms=x'])).toMatchObject({
      code: 1,
    });
    expect(await settings()).toEqual({ partitions: 2, 'retention.ms': '5000' });
    expect(await run(['topics', 'alter', 'altered', ...changes])).toMatchObject({ code: 0 });
    expect(await settings()).toEqual({ partitions: 3, 'retention.ms': '6000' });
  });

  it('refuses to remove a setting that there is not', async () => {
    const { code, stderr } = await run(['topics', 'alter', 'altered', '--unset', 'retention.m']);
    expect([code, stderr]).toEqual([
      1,
      expect.stringMatching(/no setting retention\.m; did you mean retention\.ms\?\n$/),
    ]);
    expect(await run(['topics', 'alter', 'altered', '--unset', 'retention.ms'])).toMatchObject({ code: 0 });
    expect(await settings()).toEqual({ partitions: 3 });
  });
});
