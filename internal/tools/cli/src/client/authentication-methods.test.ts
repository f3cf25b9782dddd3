import { apis } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { noteOnNewUser, noteOnRules } from './authentication-methods.ts';
import type { CommandTransport } from './transport.ts';

const certificates = {
  listeners: 'INSIDE://10.0.0.1:9092',
  'listener.security.protocol.map': 'INSIDE:SSL',
  'ssl.client.auth': 'required',
  'ssl.principal.mapping.rules': 'DEFAULT',
};
const passwords = { ...certificates, 'listener.security.protocol.map': 'INSIDE:SASL_SSL' };

/** Two brokers with these settings, of which the second one responds, and the user alice. */
function transportOf(settings: Readonly<Record<string, string>>): CommandTransport {
  const configs = Object.entries(settings).map(([name, value]) => ({ name, value }));
  const brokers = [1, 2].map((nodeId) => ({ nodeId }));
  const responses = new Map<unknown, object>([
    [apis.metadata, { errorCode: 0, brokers, topics: [] }],
    [
      apis.describeConfigs,
      {
        results: [
          { resourceName: '1', errorCode: 42 },
          { resourceName: '2', errorCode: 0, configs },
        ],
      },
    ],
  ]);
  const call = async (_: unknown, api: unknown, request: { readonly users?: readonly { readonly name: string }[] }) => {
    const credentialInfos = [{ mechanism: 1, iterations: 4096 }];
    const results = request.users?.map(({ name: user }) => ({
      user,
      errorCode: user === 'alice' ? 0 : 91,
      credentialInfos,
    }));
    return responses.get(api) ?? { errorCode: 0, results };
  };
  return { call } as unknown as CommandTransport;
}

it('ACLs for a name that no certificate and no password has get a note', async () => {
  expect(await noteOnRules(transportOf(certificates), 'User:billing')).toContain('need the name "CN=billing"');
  for (const user of ['User:CN=billing', 'User:alice', 'User:*']) {
    expect(await noteOnRules(transportOf(certificates), user)).toBeUndefined();
  }
  expect(await noteOnRules(transportOf(passwords), 'User:billing')).toBeUndefined();
  const short = { ...certificates, 'ssl.principal.mapping.rules': 'RULE:^CN=(.*)$/$1/' };
  expect(await noteOnRules(transportOf(short), 'User:billing')).toBeUndefined();
});

it('a user whose password no listener takes gets a note', async () => {
  expect(await noteOnNewUser(transportOf(certificates), 'bob')).toContain(
    'no listener for Kafka clients accepts passwords',
  );
  expect(await noteOnNewUser(transportOf(passwords), 'bob')).toBeUndefined();
});

it('who may not read settings gets no note', async () => {
  const call = async (): Promise<never> => {
    throw new Error('CLUSTER_AUTHORIZATION_FAILED');
  };
  expect(await noteOnNewUser({ call, user: 'bob' }, 'bob')).toBeUndefined();
});
