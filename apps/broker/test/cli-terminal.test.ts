import { startCommand } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { makeDirectory } from './cli-process.ts';

/** Runs `streambus dev` as if a person watched, until it says how to stop, and then does that. */
async function watch(args: readonly string[], environment: Readonly<Record<string, string>>): Promise<string> {
  const listen = ['--kafka-listen', '127.0.0.1:0', '--admin-listen', 'none'];
  const command = startCommand(['dev', ...listen, ...args], { environment, isTerminal: true });
  await expect.poll(command.stdout).toContain('Ctrl-C');
  command.stop('SIGINT');
  const { code, stdout } = await command.ended;
  expect(code).toBe(0);
  return stdout;
}

it('dev tells a person what to try, how to stop and where the data is', async () => {
  using directory = makeDirectory();
  const shown = await watch(['--data-dir', directory.path], {
    npm_config_user_agent: 'npm/11',
    npm_lifecycle_event: 'start',
  });
  const [, bootstrap = ''] = /^streambus ready kafka=(\S+) /.exec(shown) ?? [];
  expect(shown.slice(shown.indexOf('\n') + 1)).toBe(`
The schema registry for clients: http://${bootstrap}

Try it in another terminal:
  echo 'two coffees' | node_modules/.bin/streambus produce orders --bootstrap ${bootstrap}
  node_modules/.bin/streambus consume orders --from-beginning --bootstrap ${bootstrap}

Ctrl-C stops the broker; the data stays in ${directory.path}.

Stopped. The data is in ${directory.path}.
`);
});

it('dev in memory says that nothing stays', async () => {
  const shown = await watch(['--storage', 'memory'], {});
  expect(shown).toContain('  streambus consume orders --from-beginning --bootstrap ');
  expect(shown).toMatch(/\nCtrl-C stops the broker; its data is gone then\.\n\nStopped\.\n$/);
});
