import { PassThrough } from 'node:stream';
import type { CliContext } from '@streambus/cli';
import { buildWholeProgram } from '@streambus/cli';
import { describe, expect, it } from 'vitest';
import { brokerCommands } from '../src/cli/broker-commands.ts';

type Command = Awaited<ReturnType<typeof buildWholeProgram>>;

// Only with an encoding does `read` return all that was written, and not the first chunk.
const stdout = new PassThrough({ encoding: 'utf8' });
// Help takes nothing else from the context.
const program = await buildWholeProgram({ stdout } as unknown as CliContext, brokerCommands);

function all(command: Command, path: string): readonly (readonly [string, Command])[] {
  return [[path, command], ...command.commands.flatMap((each) => all(each, `${path} ${each.name()}`))];
}

function helpOf(command: Command): string {
  command.outputHelp();
  return String(stdout.read());
}

it('docs/reference/commands.md has the help of every command', async () => {
  const sections = all(program, 'streambus').map(([path, command]) => {
    const help = helpOf(command).replace(/^Connection:\n(?: .*\n)+\n?/m, '');
    return `${path.split(' ').length > 2 ? '###' : '##'} ${path}\n\n\`\`\`text\n${help.trimEnd()}\n\`\`\`\n`;
  });
  const head = `# Commands

This is the \`--help\` of every command, without the [connection options](command-line.md#connection-and-authentication) that they share.

<!-- Generated from the source: \`npm test -- cli-help -u\` writes this page. -->
`;
  await expect([head, ...sections].join('\n')).toMatchFileSnapshot('../../../docs/reference/commands.md');
});

describe.each(all(program, 'streambus'))('help of %s', (path, command) => {
  const text = helpOf(command);
  const flags = [...text.matchAll(/^ {2}(?:-\w, )?(--[\w-]+)/gm)].map(([, flag]) => flag);

  it('fits into 80 columns', () => {
    expect(text).toMatch(new RegExp(`^Usage: ${path}[ |]`));
    expect(text.split('\n').filter((line) => line.length > 80)).toEqual([]);
  });

  // Those that run a broker have their settings in between.
  if (!flags.includes('--node-id'))
    it('has the options of the command before those that every command has', () => {
      const common = ['--json', '--help', '--bootstrap', '--user', '--password-file', '--tls-ca', '--command-config'];
      // Some commands describe --strict themselves, among their own options.
      if (/^Connection:\n(?: .*\n)* {2}--strict /m.test(text)) common.push('--strict');
      const own = flags.filter((flag) => flag !== undefined && !common.includes(flag));
      expect(flags.filter((flag) => flag !== undefined && common.includes(flag))).toEqual(
        common.filter((flag) => flags.includes(flag)),
      );
      expect(flags.slice(0, own.length)).toEqual(own);
    });

  if (command.commands.length === 0)
    it('has examples of the command', () => {
      expect(text).toMatch(new RegExp(`\\nExamples:\\n(.*\\n)*.*${path}`));
    });

  it('says what the command does', () => {
    expect(command.description()).not.toBe('');
  });
});

it.each(['start', 'dev', 'config'])('%s fits on two screens, with the settings that most brokers need', (name) => {
  program.commands.find((command) => command.name() === name)?.outputHelp();
  const text = String(stdout.read());
  expect(text.split('\n').length).toBeLessThanOrEqual(60);
  for (const flag of ['--data-dir', '--kafka-listen', '--kafka-advertise', '--config', '--set']) {
    expect(text).toContain(`\n  ${flag} `);
  }
});
