import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { parse } from 'acorn';
import { expect, it } from 'vitest';

const bin = new URL('../bin/', import.meta.url);
const {
  whyUnsupported,
}: { whyUnsupported(version: string, platform: string, architecture: string): string | undefined } = createRequire(
  import.meta.url,
)('../bin/supported.js');

it('runs where package.json says, and nowhere else', () => {
  const { engines } = JSON.parse(readFileSync(new URL('../package.json', bin), 'utf8'));
  expect(engines.node).toBe('^22.22.0 || ^24.6.0 || >=26.0.0');
  const why = (version: string): string | undefined => whyUnsupported(version, 'linux', 'x64');
  expect(['22.22.0', '22.23.3', '24.6.0', '26.0.0', '27.1.0', '30.0.0'].map(why)).toEqual(Array(6).fill(undefined));
  expect(
    ['0.10.48', '18.20.0', '20.20.2', '22.21.1', '23.11.0', '24.5.0', '25.9.0'].filter((each) => !why(each)),
  ).toEqual([]);
});

it('says what is wrong', () => {
  expect(whyUnsupported('20.20.2', 'linux', 'x64')).toBe(
    'StreamBus needs Node 22.22, 24.6, 26 or later; this is Node 20.20.2',
  );
  expect(whyUnsupported('24.21.0', 'win32', 'x64')).toBeUndefined();
  expect(whyUnsupported('24.21.0', 'aix', 'ppc64')).toBe(
    'StreamBus runs on Linux, macOS and Windows, on x64 and ARM; this is aix on ppc64',
  );
});

it('has native libraries that are built for all of these systems', () => {
  const read = (path: string) => JSON.parse(readFileSync(new URL(`../${path}package.json`, import.meta.url), 'utf8'));
  const systems = [
    'linux-x64-gnu',
    'linux-x64-musl',
    'linux-arm64-gnu',
    'linux-arm64-musl',
    'win32-x64-msvc',
    'win32-arm64-msvc',
    'darwin-x64',
    'darwin-arm64',
  ];
  for (const name of Object.keys(read('').dependencies)) {
    const built = Object.keys(read(`node_modules/${name}/`).optionalDependencies);
    expect(systems.filter((system) => !built.some((each) => each.endsWith(system)))).toEqual([]);
  }
});

it.each(['streambus.js', 'library.js', 'supported.js'])('%s can be read by the oldest Node', (name) => {
  const text = readFileSync(new URL(name, bin), 'utf8');
  expect(parse(text, { ecmaVersion: 5, allowHashBang: true }).type).toBe('Program');
});
