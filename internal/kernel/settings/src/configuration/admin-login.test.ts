import { expect, it } from 'vitest';
import type { BrokerConfig } from '../registry/broker-config.ts';
import { adminLoginOf } from './admin-login.ts';
import { developerPreset } from './presets.ts';
import { makeBrokerConfig } from './resolve.ts';

it.for([
  ['a broker', {}, false, 'console'],
  ['a broker for development', {}, true, 'remote'],
  [
    'listeners with logins alone',
    { listeners: [{ name: 'SASL_PLAINTEXT', host: '127.0.0.1', port: 0 }] },
    true,
    'console',
  ],
  ['a console that is declared open', { adminLogin: 'none' }, false, 'none'],
] as const)('%s: the login that the admin listener requires', ([, changes, isDev, expected]) => {
  const config = makeBrokerConfig(changes as Partial<BrokerConfig>, isDev ? developerPreset : {});
  expect(adminLoginOf(config)).toBe(expected);
  expect(adminLoginOf({ ...config, adminTls: true })).toBe('all');
});
