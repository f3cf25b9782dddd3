import type { CreateAclsRequest } from '@streambus/kafka';
import type { AccessRule } from '@streambus/security';
import { expect, it, vi } from 'vitest';
import { formatAclFile, parseAclFile } from './acl-file.ts';
import { addDenialsFirst } from './transfer.ts';

const grant: AccessRule = {
  principal: 'User:CN=Zoë 🙂,O="a": }]\\',
  permission: 'allow',
  operation: 'describeConfigs',
  resourceType: 'group',
  pattern: 'prefixed',
  resourceName: ' a\r\nb ',
  host: '10.0.0.0/8',
};
const denial: AccessRule = { ...grant, permission: 'deny' };
const json = (value: unknown): string => JSON.stringify(value, undefined, 2);

it.each([
  ['an export', formatAclFile([grant, denial])],
  ['an export that passed through another encoding', Buffer.from(formatAclFile([grant, denial])).toString('latin1')],
  ['a listing with CRLF', json([grant, denial]).replaceAll('\n', '\r\n')],
  ['concatenated files', `${json([grant])}\n\ufeff${json([denial])}\n`],
  ['JSON Lines', `${JSON.stringify(grant)}\n\n${JSON.stringify(denial)}`],
  ['the response of the console', json({ rules: [grant, denial] })],
  ["Kafka's spelling", json([grant, { ...denial, permission: 'DENY', operation: 'DESCRIBE_CONFIGS' }])],
])('reads %s exactly', (_, text) => {
  expect(parseAclFile(text, 'file')).toEqual([grant, denial]);
});

it.each([
  [{ host: undefined }, 'host is missing'],
  [{ hots: '::1' }, 'the field "hots" is unknown'],
  [{ pattern: 'matching' }, 'pattern is "matching"'],
  [{ resourceName: 7 }, 'resourceName is 7'],
  [{ resourceName: '' }, 'the resource name of an access rule has 0 characters'],
  [{ principal: 'ann' }, 'the principal "ann" has no type'],
  [{ resourceType: 'cluster' }, 'the resourceName of the cluster'],
  [{ resourceType: 'registry' }, 'the resourceName of the registry'],
  [{ host: '10.0.0.0/99' }, 'the host "10.0.0.0/99" is not a subnet'],
])('refuses an ACL with %j', (change, message) => {
  expect(() => parseAclFile(json([grant, { ...denial, ...change }]), 'file')).toThrow(`ACL 2: ${message}`);
});

it('refuses a truncated export, and ACLs that have run together', () => {
  const text = formatAclFile([denial, grant]).trim();
  for (let end = 1; end < text.length; end++)
    expect(() => parseAclFile(text.slice(0, end), 'file')).toThrow('is not JSON');
  expect(() => parseAclFile(text.replace('},\n  {', ',\n'), 'file')).toThrow('repeats the field "principal" in line 3');
});

it('sends no grant unless every denial is stored', async () => {
  const sent: number[] = [];
  const call = vi.fn().mockImplementation(async (_target, _api, { creations }: CreateAclsRequest) => ({
    results: creations.map(({ permissionType }) => ({ errorCode: sent.push(permissionType) > 500 ? 42 : 0 })),
  }));
  const denials = Array.from({ length: 501 }, () => denial);
  await expect(addDenialsFirst({ call }, [grant, ...denials])).rejects.toThrow('after 500 of 502');
  expect(sent).toEqual(denials.map(() => 2));
});
