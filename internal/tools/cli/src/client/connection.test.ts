import { PassThrough } from 'node:stream';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { CliContext } from '../base/context.ts';
import { readConnection } from './connection.ts';

/** Only reads the options, and connects to nothing. */
async function addressesOf(
  properties: string,
  environment: CliContext['environment'] = {},
): Promise<readonly string[]> {
  const context = {
    disk: createMemoryDisk(),
    environment,
    stdin: new PassThrough().end(properties),
    stderr: new PassThrough(),
  };
  return (await readConnection({ commandConfig: '-' }, context as unknown as CliContext)).bootstrapBrokers;
}

it.each([
  'bootstrap.server=a:1',
  'bootstrap=a:1',
  'brokers=a:1',
  'KAFKA_BOOTSTRAP_SERVERS=a:1',
  'spring.kafka.bootstrap-servers=a:1',
  'metadata.brokers.list=a:1',
  '',
])('refuses the properties %j only if the command would go to the default cluster', async (properties) => {
  await expect(addressesOf(properties)).rejects.toThrow('name the cluster with --bootstrap');
  expect(await addressesOf(properties, { STREAMBUS_BOOTSTRAP: 'b:2' })).toEqual(['b:2']);
  expect(await addressesOf(`${properties}\nbootstrap.servers=b:2`)).toEqual(['b:2']);
});

it('refuses a misspelled variable that names another cluster', () =>
  expect(addressesOf('acks=1', { STREAMBUS_BOOTSTRP: 'a:1' })).rejects.toThrow('STREAMBUS_BOOTSTRP is set'));

it.each([
  'bootstrap.server=localhost:9092',
  'environment=dev',
  'broker.id=1',
  'ssl.protocol=SSL',
  'security.inter.broker.protocol=SSL',
])('keeps the default cluster with %j', async (properties) => {
  expect(await addressesOf(properties)).toEqual(['127.0.0.1:9092']);
});

it.each(['KAFKA_SECURITY_PROTOCOL=SSL', 'protocol=sasl_ssl', 'secrty.protcl=SSL'])(
  'refuses to go without the security of %j',
  (line) => expect(addressesOf(`bootstrap.servers=a:1\n${line}`)).rejects.toThrow('did you mean security.protocol?'),
);
