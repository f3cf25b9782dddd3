import { alterQuotas, listQuotas, type Quota, type QuotaEntity } from '@streambus/client/admin';
import { type Command, InvalidArgumentError } from 'commander';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { addCommonOptions } from '../client/common-options.ts';
import { type ConnectionOptions, readConnection } from '../client/connection.ts';
import { failAs } from '../client/refusals.ts';
import { createTransport } from '../client/transport.ts';
import { onlyOnce } from '../options/options.ts';
import { printResult, type ResultOptions } from '../output/result.ts';
import { formatTable } from '../output/table.ts';

const examples = `
A client over its quota has to wait; it loses nothing.

The first match applies: the user with the client id, with the default client
id, or alone; then the default user in the same order; then the client id; then
the default client id. A default applies to each user or client id separately.
Unauthenticated clients are the user ANONYMOUS. Replication has no quota.

An idle client may use 10 seconds of its quota at once. Keep the producer byte
rate above a thirtieth of batch.size, or requests can time out. Above the
mutation rate, changes fail with THROTTLING_QUOTA_EXCEEDED. Above the connection
rate, new connections are closed after a second.

Examples:
  streambus quotas add alice --producer-byte-rate 1048576
  streambus quotas add alice --client-id etl --consumer-byte-rate 5000000
  streambus quotas add --user-defaults --request-percentage 50
  streambus quotas add --ip 10.0.0.7 --connection-creation-rate 10
  streambus quotas list
  streambus quotas remove alice --producer-byte-rate`;

interface EntityOptions {
  readonly clientId?: string;
  readonly ip?: string;
  readonly userDefaults?: true;
  readonly clientDefaults?: true;
  readonly ipDefaults?: true;
}

interface CommonOptions extends ResultOptions, ConnectionOptions, EntityOptions {}

/** The quotas by Kafka's names, with their units. */
const quotaKeys = {
  producer_byte_rate: 'bytes per second that clients produce, for each broker',
  consumer_byte_rate: 'bytes per second that clients fetch, for each broker',
  request_percentage: 'CPU time for requests, in percent of each broker',
  controller_mutation_rate: 'partitions created or deleted per second',
  connection_creation_rate: 'new connections per second from an IP address, for each broker',
} as const;
type QuotaKey = keyof typeof quotaKeys;

const keys = Object.keys(quotaKeys) as readonly QuotaKey[];
const flagOf = (key: QuotaKey): string => `--${key.replaceAll('_', '-')}`;

/** `streambus quotas …`: how much clients may do. */
export function define(command: Command, context: CliContext): void {
  command.addHelpText('after', examples);
  defineAdd(command.command('add'), context);
  defineList(command.command('list'), context);
  defineRemove(command.command('remove'), context);
}

function defineAdd(command: Command, context: CliContext): void {
  command.description('add quotas, or change them');
  addEntityOptions(command);
  for (const key of keys) command.option(`${flagOf(key)} <N>`, quotaKeys[key], rateOption);
  addCommonOptions(command);
  command.action(async (user: string | undefined, options: CommonOptions) => {
    const entity = requireEntity(readEntity(user, options));
    const changes = readValues(options, entity).map(([key, value]) => [key, Number(value)] as const);
    const transport = createTransport(await readConnection(options, context), 'cannot change quotas');
    await alterQuotas(transport, entity, changes).catch(failAs('cannot change quotas'));
    const quota = { ...entity, values: Object.fromEntries(changes) };
    printResult(context, options, quota, formatQuotas([quota]));
  });
}

function defineList(command: Command, context: CliContext): void {
  command.description('list quotas');
  addEntityOptions(command);
  addCommonOptions(command);
  command.action(async (user: string | undefined, options: CommonOptions) => {
    const transport = createTransport(await readConnection(options, context), 'cannot list quotas');
    const quotas = await listQuotas(transport, readEntity(user, options));
    printResult(context, options, quotas, quotas.length === 0 ? 'there are no quotas\n' : formatQuotas(quotas));
  });
}

function defineRemove(command: Command, context: CliContext): void {
  command.description('remove the given quotas, or all of a user, client id or address');
  addEntityOptions(command);
  for (const key of keys) command.option(flagOf(key), 'remove this quota');
  addCommonOptions(command);
  command.action(async (user: string | undefined, options: CommonOptions) => {
    const entity = requireEntity(readEntity(user, options));
    const given = keys.filter((key) => readOption(options, key) !== undefined);
    const transport = createTransport(await readConnection(options, context), 'cannot remove quotas', {
      needsConfirmation: true,
    });
    const current = (await listQuotas(transport, entity)).find((quota) => isSame(quota, entity));
    const stored = keys.filter((key) => current?.values[key] !== undefined);
    const removed = given.length === 0 ? stored : stored.filter((key) => given.includes(key));
    const changes = removed.map((key) => [key, null] as const);
    if (changes.length > 0) await alterQuotas(transport, entity, changes).catch(failAs('cannot change quotas'));
    const text = removed.length === 0 ? 'there were no such quotas\n' : `removed ${removed.join(', ')}\n`;
    printResult(context, options, { ...entity, removed }, text);
  });
}

function addEntityOptions(command: Command): void {
  command
    .argument('[USER]', 'name of a user')
    .option('--client-id <ID>', 'for a client id, or for one of the user', onlyOnce(String))
    .option('--ip <ADDRESS>', 'for an IP address', onlyOnce(String))
    .option('--user-defaults', 'for each user without a quota of its own')
    .option('--client-defaults', 'for each client id without a quota of its own')
    .option('--ip-defaults', 'for each IP address without a quota of its own');
}

function rateOption(text: string): number {
  const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
  if (value > 0 && value <= Number.MAX_SAFE_INTEGER) return value;
  throw new InvalidArgumentError('Allowed: a number above 0.');
}

/** @throws CliError for options that contradict each other */
function readEntity(user: string | undefined, options: EntityOptions): QuotaEntity {
  const entity = {
    ...part('user', user, options.userDefaults, 'a user and --user-defaults'),
    ...part('clientId', options.clientId, options.clientDefaults, '--client-id and --client-defaults'),
    ...part('ip', options.ip, options.ipDefaults, '--ip and --ip-defaults'),
  };
  if ('ip' in entity && Object.keys(entity).length > 1)
    throw new CliError('CLI_USAGE', 'a quota of an IP address cannot be for a user or a client id as well');
  return entity;
}

function part(
  field: keyof QuotaEntity,
  name: string | undefined,
  isDefault: true | undefined,
  both: string,
): QuotaEntity {
  if (name !== undefined && isDefault === true) throw new CliError('CLI_USAGE', `${both} cannot be combined`);
  return name === undefined && isDefault === undefined ? {} : { [field]: name ?? null };
}

function requireEntity(entity: QuotaEntity): QuotaEntity {
  if (Object.keys(entity).length > 0) return entity;
  const allowed = 'a USER, --client-id, --ip, --user-defaults, --client-defaults, --ip-defaults';
  throw new CliError('CLI_USAGE', `the quota names no user, client id or IP address; allowed: ${allowed}`);
}

/** @throws CliError if no quota is given, or one that does not apply to the entity */
function readValues(options: CommonOptions, entity: QuotaEntity): readonly (readonly [QuotaKey, unknown])[] {
  const isOfAddress = (key: QuotaKey): boolean => key === 'connection_creation_rate';
  const possible = keys.filter((key) => isOfAddress(key) === 'ip' in entity);
  const allowed = possible.map(flagOf).join(', ');
  const given = keys.filter((key) => readOption(options, key) !== undefined);
  if (given.length === 0) throw new CliError('CLI_USAGE', `the quota is missing; allowed: ${allowed}`);
  const wrong = given.find((key) => !possible.includes(key));
  const kind = 'ip' in entity ? 'IP addresses' : 'users and client ids';
  if (wrong !== undefined) throw new CliError('CLI_USAGE', `${flagOf(wrong)} is not for ${kind}; allowed: ${allowed}`);
  return given.map((key) => [key, readOption(options, key)]);
}

/** Commander names `--producer-byte-rate` producerByteRate. */
function readOption(options: object, key: QuotaKey): unknown {
  const property = key.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
  return (options as Readonly<Record<string, unknown>>)[property];
}

function isSame(one: QuotaEntity, other: QuotaEntity): boolean {
  return (['user', 'clientId', 'ip'] as const).every((field) => one[field] === other[field]);
}

function formatQuotas(quotas: readonly Quota[]): string {
  const nameOf = (name: string | null | undefined): string => (name === null ? '(default)' : (name ?? ''));
  const rows = quotas.flatMap(({ user, clientId, ip, values }) =>
    Object.entries(values).map(([key, value]) => [nameOf(user), nameOf(clientId), nameOf(ip), key, String(value)]),
  );
  return formatTable(['USER', 'CLIENT ID', 'IP', 'QUOTA', 'VALUE'], rows);
}
