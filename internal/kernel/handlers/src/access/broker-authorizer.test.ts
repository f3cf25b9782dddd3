import { createMetadataStateMachine } from '@streambus/metadata';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { expect, it } from 'vitest';
import { createBrokerAuthorizer, warnWithoutPermissions } from './broker-authorizer.ts';

it.each([
  { settings: {}, isEnabled: false, warns: false },
  { settings: { authorizerClassName: 'StandardAuthorizer' }, isEnabled: true, warns: true },
  { settings: { authorizerClassName: 'StandardAuthorizer', superUsers: 'User:ops' }, isEnabled: true, warns: false },
  { settings: { authorizerClassName: 'StandardAuthorizer', adminUser: 'ops' }, isEnabled: true, warns: false },
  { settings: { listeners: [{ name: 'SASL_PLAINTEXT', host: '127.0.0.1', port: 0 }] }, isEnabled: true, warns: true },
  ...(['none', 'requested', 'required'] as const).map((sslClientAuth) => {
    const isRequired = sslClientAuth === 'required';
    const listeners = [{ name: 'SSL', host: '127.0.0.1', port: 0 }];
    const stores = { sslKeystoreLocation: 'own.pem', sslTruststoreLocation: 'authority.pem' };
    return { settings: { listeners, sslClientAuth, ...stores }, isEnabled: isRequired, warns: isRequired };
  }),
] as const)(
  'with $settings permissions are needed: $isEnabled; no user has any: $warns',
  ({ settings, isEnabled, warns }) => {
    const config = makeBrokerConfig(settings);
    const store = { state: createMetadataStateMachine().state };
    const logger = createRecordingLogger();
    const authorizer = createBrokerAuthorizer(config, store);
    expect(authorizer.isEnabled).toBe(isEnabled);
    warnWithoutPermissions({ authorizer, config, logger, store } as never);
    expect(logger.lines.length > 0).toBe(warns);
  },
);
