import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import type { CliContext } from '../base/context.ts';
import { confirmOnTerminal } from './confirm.ts';

const ask = async (response: string | undefined, options = {}): Promise<string> => {
  const stdin = Object.assign(new PassThrough(), { isTTY: response !== undefined });
  const stderr = new PassThrough({ encoding: 'utf8' });
  stdin.end(`${response}\n`);
  const context = { stdin, stderr } as unknown as CliContext;
  await confirmOnTerminal(context, options, ['orders', 'a\nb'], (what) => `Delete ${what}?`);
  return String(stderr.read() ?? '');
};

it('asks on a terminal, and takes nothing but yes', async () => {
  expect(await ask('yes')).toContain('Delete orders, a\\nb? [yes/no] ');
  await expect(ask('')).rejects.toThrow('nothing was changed');
});

it('does not ask scripts, nor with --yes', async () => {
  expect(await ask(undefined)).toBe('');
  expect(await ask('no', { yes: true })).toBe('');
});
