import { expect, it } from 'vitest';
import { readRepositoryFile } from '../src/repository-files.ts';
import { troubleshootingCases, troubleshootingEntries } from '../src/troubleshooting-cases.ts';

it('each entry of the troubleshooting page has a case or a reason in src/troubleshooting-cases.ts', () => {
  expect(troubleshootingEntries().toSorted()).toEqual(Object.keys(troubleshootingCases).sort());
});

it('a file that covers an entry waits for an alert', () => {
  const files = new Set(Object.values(troubleshootingCases).flatMap((one) => ('file' in one ? one.file : [])));
  for (const file of files) expect(readRepositoryFile(`testing/checks/deployment/test/${file}`)).toContain('.fired(');
});
