import { expect, it, onTestFinished, vi } from 'vitest';
import { upgradeNotice, warnOnce } from './warnings.ts';

function collectWarnings(): unknown[] {
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => {
    spy.mockRestore();
    vi.unstubAllEnvs();
  });
  return spy.mock.calls;
}

it('emits a message once, with its code', () => {
  const warnings = collectWarnings();
  for (const message of ['a', 'a', 'b']) warnOnce(message, 'SB_TEST');
  expect(warnings).toEqual(['a', 'b'].map((message) => [message, 'StreamBusWarning', 'SB_TEST']));
});

it.for([
  [undefined, 0],
  ['', 0],
  ['0', 0],
  ['false', 0],
  ['1', 1],
  ['true', 1],
] as const)('STREAMBUS_UPGRADE_NOTICES=%s gives %i notices', ([value, count]) => {
  const warnings = collectWarnings();
  vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', value);
  upgradeNotice(`a default for ${value}`, 'SB_TEST');
  expect(warnings).toHaveLength(count);
});
