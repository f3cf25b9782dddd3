import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { useBroker, useDirectory } from '@streambus-testing/broker';
import { beforeAll, describe, expect, it } from 'vitest';
import { binary, freePort, runCli } from './cli-process.ts';
import { hasTerminals, needsTerminal, startTerminal } from './terminal.ts';
import { waitOptions } from './wait-options.ts';

/** A group can have any name. */
const strange = `night shift;$(touch "x")'`;
const test = useBroker();
const directory = useDirectory();

beforeAll(async () => {
  await test.run('topics create orders invoices --partitions 2');
  for (const group of ['billing', strange]) {
    const reset = ['groups', 'reset', group, 'orders', '--to-end', '--yes'];
    expect(await test.run(reset)).toMatchObject({ code: 0 });
  }
  // Completes as the command does, and writes the arguments of other calls to a file.
  const program = `#!/bin/sh
[ "$1" = completion ] && exec '${process.execPath}' '${binary}' "$@"
for word in "$@"; do printf '%s\\n' "$word"; done > '${directory}/called.tmp'
mv '${directory}/called.tmp' '${directory}/called'
`;
  writeFileSync(join(directory, 'streambus'), program, { mode: 0o755 });
});

/** Asks as the script of fish does. */
async function offered(
  words: readonly string[],
  environment = { STREAMBUS_BOOTSTRAP: test.broker.bootstrap },
): Promise<unknown> {
  const { code, stdout, stderr } = await runCli(['completion', 'fish', '--query', '--', ...words], { environment });
  expect([code, stderr]).toEqual([0, '']);
  return stdout
    .split('\n')
    .slice(0, -1)
    .map((line) => line.replace(/\t.*/, ''));
}

describe('completion offers', () => {
  it.each<[string, readonly string[]]>([
    ['to', ['words', 'topics']],
    ['topics d', ['words', 'describe', 'delete']],
    ['topics alter --p', ['words', '--partitions', '--password-file']],
    ['topics describe ', ['words', 'invoices', 'orders']],
    ['topics describe invoices ', ['words', 'orders']],
    ['topics --describe --topic or', ['words', 'orders']],
    ['topics describe __con', ['words', '__consumer_offsets']],
    [
      'topics alter orders --config=cleanup.policy=',
      ['words', '--config=cleanup.policy=compact', '--config=cleanup.policy=delete'],
    ],
    ['topics alter orders --config retention.m', ['open', 'retention.ms=']],
    ['groups alter billing --unset share.auto', ['words', 'share.auto.offset.reset']],
    ['records delete orders', ['words', 'orders', 'orders-0', 'orders-1']],
    ['groups describe b', ['words', 'billing']],
    ['consume orders --group b', ['words', 'billing']],
    ['cluster drain ', ['words', '1']],
    ['acls add alice --allow read,wr', ['words', 'read,write']],
    ['produce orders --compression z', ['words', 'zstd']],
    ['consume orders --property print.k', ['open', 'print.key=']],
    ['consume orders --property print.key=', ['words', 'print.key=true', 'print.key=false']],
    ['start --storage ', ['words', 'disk', 'memory']],
    ['start --listen-insecure t', ['words', 'true']],
    ['start --set flush.policy=a', ['words', 'flush.policy=acked']],
    ['start --config ', ['files']],
    ['certs list --dir=', ['folders']],
    ['completion z', ['words', 'zsh']],
    ['nonsense ', ['words']],
    ['produce -- --c', ['words']],
  ])('behind "%s"', async (line, lines) => {
    expect(await offered(line.split(' '))).toEqual(lines);
  });

  it('no names and no error when no broker responds, or a password would be asked for', async () => {
    const nowhere = `127.0.0.1:${await freePort()}`;
    expect(await offered(['topics', 'describe', ''], { STREAMBUS_BOOTSTRAP: nowhere })).toEqual(['words']);
    expect(await offered(['topics', 'describe', '--user', 'alice', ''])).toEqual(['words']);
    expect(await offered(['topics', 'describe', '--bootstrap', 'nonsense', ''])).toEqual(['words']);
  });
});

const shells: Readonly<Record<string, { readonly start: string; readonly load: string }>> = {
  bash: { start: 'bash --noprofile --norc -i', load: 'eval "$(streambus completion bash)"' },
  zsh: { start: 'zsh -f -i', load: 'eval "$(streambus completion zsh)"' },
  fish: {
    start: `fish --no-config -i -C 'function fish_prompt; printf "ready> "; end'`,
    load: 'streambus completion fish | source',
  },
};

function isInstalled(shell: string): boolean {
  try {
    execFileSync(shell, ['-c', ':'], { stdio: 'ignore' });
    return hasTerminals;
  } catch {
    return false;
  }
}

describe.each(Object.entries(shells))('in %s', (shell, { start, load }) => {
  it.runIf(isInstalled(shell)).each<[string, readonly string[]]>([
    ['streambus top\tal\tinv\t--part\t4', ['topics', 'alter', 'invoices', '--partitions', '4']],
    [
      'streambus topics alter orders --config cleanup.pol\tcom\t',
      ['topics', 'alter', 'orders', '--config', 'cleanup.policy=compact'],
    ],
    // What a name contains is never run.
    ['streambus groups describe nig\t', ['groups', 'describe', strange]],
  ])(`Tab completes %j (needs ${shell}) ${needsTerminal}`, async (keys, words) => {
    const environment = {
      PS1: 'ready> ',
      HOME: directory,
      STREAMBUS_BOOTSTRAP: test.broker.bootstrap,
      PATH: `${directory}:${process.env['PATH']}`,
    };
    writeFileSync(join(directory, 'called'), '');
    await using terminal = startTerminal(start, { environment, columns: 200 });
    await terminal.shows(/ready> /);
    terminal.type(`${load}\r`);
    await terminal.shows(/ready> /);
    terminal.type(`${keys}\r`);
    const called = (): string => readFileSync(join(directory, 'called'), 'utf8');
    await expect.poll(called, waitOptions).toBe(words.map((word) => `${word}\n`).join(''));
    terminal.type('exit\r');
    await terminal.ended;
  });
});
