import { apis } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { noteOnNewUser, noteOnRules } from './logins.ts';
import type { CallBroker } from './protocol-call.ts';

const certificates = {
  listeners: 'INSIDE://10.0.0.1:9092',
  'listener.security.protocol.map': 'INSIDE:SSL',
  'ssl.client.auth': 'required',
  'ssl.principal.mapping.rules': 'DEFAULT',
};
const passwords = { ...certificates, 'listener.security.protocol.map': 'INSIDE:SASL_SSL' };

/** Two brokers with these settings, of which the second one answers, and the user alice. */
function callOf(settings: Readonly<Record<string, string>>): CallBroker {
  const configs = Object.entries(settings).map(([name, value]) => ({ name, value }));
  const answers = new Map<unknown, object>([
    [apis.describeCluster, { brokers: [{ brokerId: 1 }, { brokerId: 2 }] }],
    [apis.describeConfigs, { results: [{ errorCode: 42 }, { errorCode: 0, configs }] }],
  ]);
  return (async (api: unknown, request: { readonly users?: readonly { readonly name: string }[] }) => {
    const credentialInfos = [{ mechanism: 1, iterations: 4096 }];
    const results = request.users?.map(({ name: user }) => ({
      user,
      errorCode: user === 'alice' ? 0 : 91,
      credentialInfos,
    }));
    return answers.get(api) ?? { errorCode: 0, results };
  }) as unknown as CallBroker;
}

it('access rules for a name that no certificate and no password has get a note', async () => {
  expect(await noteOnRules(callOf(certificates), 'User:billing')).toContain('need the name "CN=billing"');
  for (const user of ['User:CN=billing', 'User:alice', 'User:*']) {
    expect(await noteOnRules(callOf(certificates), user)).toBeUndefined();
  }
  expect(await noteOnRules(callOf(passwords), 'User:billing')).toBeUndefined();
  const short = { ...certificates, 'ssl.principal.mapping.rules': 'RULE:^CN=(.*)$/$1/' };
  expect(await noteOnRules(callOf(short), 'User:billing')).toBeUndefined();
});

it('a user whose password no listener takes gets a note', async () => {
  expect(await noteOnNewUser(callOf(certificates), 'bob')).toContain('no listener for Kafka clients accepts passwords');
  expect(await noteOnNewUser(callOf(passwords), 'bob')).toBeUndefined();
});

it('who may not read settings gets no note', async () => {
  const call = async (): Promise<never> => {
    throw new Error('CLUSTER_AUTHORIZATION_FAILED');
  };
  expect(await noteOnNewUser(call, 'bob')).toBeUndefined();
});
