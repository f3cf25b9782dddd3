import { expect, it } from 'vitest';
import { consoleUrl } from './find-consoles.ts';

it.for([
  [{}, 'far.example', 'http://far.example:9644/'],
  [{ 'admin.tls': 'true' }, '2001:db8::7', 'https://[2001:db8::7]:9644/'],
  [{ 'admin.listen': '10.0.0.7:9644' }, 'far.example', 'http://10.0.0.7:9644/'],
  [{ 'admin.listen': '127.0.0.1:9645' }, 'near.example', 'http://127.0.0.1:9645/'],
  [{ 'admin.listen': '127.0.0.1:9645' }, 'far.example', undefined],
  [{ 'admin.listen': '0.0.0.0:0' }, 'far.example', undefined],
  [{ 'admin.listen': 'none' }, 'far.example', undefined],
  [{ 'admin.console': 'false' }, 'far.example', undefined],
] as const)('finds the console of a broker with %j at %s: %s', ([changed, host, url]) => {
  const settings = { 'admin.listen': '0.0.0.0:9644', 'admin.console': 'true', 'admin.tls': 'false', ...changed };
  expect(consoleUrl(new Map(Object.entries(settings)), host, host === 'near.example')).toBe(url);
});
