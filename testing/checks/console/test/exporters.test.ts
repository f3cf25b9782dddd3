import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { apiRoutes } from '@streambus/console';
import { brokerCommands, buildWholeProgram, type CliContext } from 'streambus/internal';
import { expect, it } from 'vitest';
import { checkedElsewhere, withoutPartner } from '../src/round-trips/exporters.ts';
import { trips } from '../src/round-trips/trips.ts';

type Command = Awaited<ReturnType<typeof buildWholeProgram>>;

const root = join(import.meta.dirname, '../../../..');

/** Commands that print JSON or are named like an exporter, and options that write files or another form of JSON. */
function exportersIn(command: Command, path: readonly string[]): readonly string[] {
  const flags = command.options.map(({ long = '' }) => long);
  const prints = flags.includes('--json') || /export|dump|save/.test(command.name());
  const writing = flags.filter((flag) => /^--(?:save|export|dump|out|json-)/.test(flag));
  return [
    ...(prints ? [path.join(' ')] : []),
    ...writing.map((flag) => [...path, flag].join(' ')),
    ...command.commands.flatMap((inner) => exportersIn(inner, [...path, inner.name()])),
  ];
}

/** The links of the console's page that download a file. */
function downloadButtons(): readonly string[] {
  const files = globSync(join(root, 'internal/tools/console-page/src/**/*.tsx'));
  const links = files.flatMap((file) => [...readFileSync(file, 'utf8').matchAll(/\sdownload\b[^<>]*>([^<]*)</g)]);
  return links.map(([, label = '']) => `button Save as ${label.trim()}`);
}

const routes = Object.values(apiRoutes).flatMap((subject) => Object.values(subject));
const exporters = [
  ...exportersIn(await buildWholeProgram({} as CliContext, brokerCommands), []),
  ...routes.filter(({ method }) => method === 'GET').map(({ path }) => `GET ${path}`),
  ...downloadButtons(),
];
const paired = Object.keys(trips).flatMap((title) =>
  [/ → .*/, /(?: --.*?)? → .*/].map((rest) => title.replace(rest, '')),
);
const listed = [...Object.keys(checkedElsewhere), ...Object.values(withoutPartner).flat()];

it('finds the exporters among commands, routes and buttons', () => {
  expect(exporters).toEqual(expect.arrayContaining(['consume', 'GET /topics/:topic/records', 'button Save as JSON']));
});

it('has a round trip for each exporter, or a reason in src/round-trips/exporters.ts', () => {
  expect(exporters.filter((name) => !paired.includes(name) && !listed.includes(name))).toEqual([]);
});

it('lists nothing that is gone or has a round trip', () => {
  expect(listed.filter((name) => !exporters.includes(name) || paired.includes(name))).toEqual([]);
  expect(Object.values(checkedElsewhere).filter((file) => !existsSync(join(root, file)))).toEqual([]);
});
