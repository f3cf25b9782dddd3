import { catchUpOption, type MirrorAction, writeMirrorSettings } from '@streambus/broker-api';
import { type Command, Option } from 'commander';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../client/common-options.ts';
import { listOption } from '../options/options.ts';
import { printResult } from '../output/result.ts';
import { type CommandConfig, readCommandConfig } from '../security/command-config.ts';
import { findUnverified } from './mirror/legacy-fields.ts';
import {
  describeChange,
  describeFindings,
  describeStatus,
  describeStop,
  isStopped,
  type Mirror,
  type Response,
  unusableQueue,
  withMessages,
} from './mirror/output.ts';
import { call } from './mirror/requests.ts';
import { formatTopics } from './mirror/topic-table.ts';
import { withUnusableQueues } from './mirror/unusable-queues.ts';
import { durationOption } from './queues/control.ts';

const examples = `
A mirror copies topics from Apache Kafka, Redpanda or StreamBus, with the same
offsets, and lets consumer groups continue where they were. Its topics are
read-only until it is stopped.

Examples:
  streambus mirror create old --from kafka-1:9092 --all
  streambus mirror create old --from kafka:9092 --topics 'orders*' --groups '*'
  streambus mirror status
  streambus mirror stop old --topics orders
  streambus mirror stop old
  streambus mirror stop old --accept-loss`;

/** How long `status` waits for what is on its way. New topics and offsets are copied every 5 seconds. */
const catchUpMs = 6000;
const notCounted = 'an unknown number of records, which the broker has not reported';

/** What a mirror can copy besides topics and offsets. Each has a flag, and one with `--no-`. */
const parts = {
  all: 'copy everything: topics, groups, settings, users, ACLs, quotas, schemas, schedules, delayed records',
  acls: 'copy the ACLs of topics, groups and transactional ids',
  schemas: 'copy the schema registry',
  settings: 'copy later changes of topic settings',
} as const;

type Part = keyof typeof parts;

interface SourceOptions extends CommonOptions, Partial<Record<Part, boolean>> {
  readonly from?: string;
  readonly fromConfig?: string;
  readonly fromSecrets?: string;
  readonly topics?: string;
  readonly groups?: string;
  readonly also?: string;
}

interface CreateOptions extends SourceOptions {
  readonly truncate?: boolean;
  readonly saveTo?: string;
}

interface StopOptions extends CommonOptions {
  readonly topics?: string;
  readonly acceptLoss?: boolean;
}

interface StatusOptions extends CommonOptions {
  readonly maxLag?: number;
  readonly allowNone?: true;
}

/** `streambus mirror …`: topics that are copied from another cluster. */
export function define(command: Command, context: CliContext): void {
  command.addHelpText('after', examples);
  defineCreate(command.command('create'), context);
  defineAlter(command.command('alter'), context);
  defineStatus(command.command('status'), context);
  defineAction(command.command('pause'), context, 'pause', 'copy nothing until the mirror is resumed', 'paused');
  defineAction(command.command('resume'), context, 'resume', 'let a paused mirror continue', 'resumed');
  defineStop(command.command('stop'), context);
}

function defineCreate(command: Command, context: CliContext): void {
  command
    .description('copy topics from another cluster, and what is written to them from now on')
    .argument('<NAME>', 'name of the mirror')
    .addOption(new Option('--from <HOST:PORT,…>', 'brokers of the source cluster').makeOptionMandatory())
    .option('--topics <PATTERN,…>', "topics to copy, such as 'orders*', also later ones", listOption)
    .option('--groups <PATTERN,…>', "consumer groups whose offsets are copied, such as '*'", listOption)
    .option('--from-config <FILE>', fromConfigText)
    .addOption(fromSecretsOption())
    .option(
      '--truncate',
      'failback (a preview feature): also mirror topics that the source cluster has copied from here, and remove their records that it does not have',
    )
    .addOption(
      new Option(
        '--save-to <DIR>',
        'write the records that --truncate would remove to DIR/TOPIC.ndjson, for "produce --from-json"',
      ).conflicts('truncate'),
    );
  addPartOptions(command);
  addCommonOptions(command);
  command.action(async (name: string, options: CreateOptions) => {
    if (options.topics === undefined && options.all !== true)
      throw new CliError('CLI_USAGE', 'say what to copy: --all, or --topics');
    if (options.saveTo === '') throw new CliError('CLI_USAGE', '--save-to is empty; it must name a directory');
    const settings = writeMirrorSettings(await readSettings(context, options)).filter(({ value }) => value !== '');
    if (options.truncate) settings.push({ key: 'truncate', value: 'true' });
    const response = await call(options, context, 'create', `cannot create the mirror ${name}`, { name, settings });
    const truncated = response.version < 2 ? notCounted : response.truncated;
    // From version 3 on, the ranges follow as lines.
    const removed = response.uncopied.length > 0 ? 'the records that were never copied' : truncated || 'no records';
    const verdict = `created mirror ${name}${options.truncate ? `; truncating ${removed}` : ''}`;
    printChange(
      context,
      options,
      verdict,
      response,
      options.truncate && { truncated, uncopied: withMessages(response.uncopied) },
    );
  });
}

function printChange(
  context: CliContext,
  options: CommonOptions,
  verdict: string,
  response: Response,
  more?: object | false,
): void {
  const {
    advice,
    mirrors: [mirror],
  } = response;
  const problem = [mirror?.problem, ...advice].filter(Boolean).join('; ');
  printResult(context, options, { ...mirror, problem, advice, ...more }, describeChange(verdict, response));
}

function defineAlter(command: Command, context: CliContext): void {
  command
    .description('change the address or credentials of the source cluster, or what is copied')
    .argument('<NAME>', 'name of the mirror')
    .option('--from <HOST:PORT,…>', 'brokers of the source cluster')
    .option('--topics <PATTERN,…>', 'topics to copy; those that are copied already stay', listOption)
    .option('--groups <PATTERN,…>', 'consumer groups whose offsets are copied', listOption)
    .option('--from-config <FILE>', fromConfigText)
    .addOption(fromSecretsOption());
  addPartOptions(command);
  addCommonOptions(command);
  command.action(async (name: string, options: SourceOptions) => {
    const settings = writeMirrorSettings(await readSettings(context, options));
    if (settings.length === 0)
      throw new CliError(
        'CLI_USAGE',
        'nothing is to be changed; name --from, --from-config, --from-secrets, --topics, --groups, --all or another part',
      );
    const response = await call(options, context, 'alter', `cannot change the mirror ${name}`, { name, settings });
    printChange(context, options, `changed mirror ${name}`, response);
  });
}

function addPartOptions(command: Command): void {
  for (const [part, text] of Object.entries(parts))
    command.option(`--${part}`, text).option(`--no-${part}`, `undo --${part}`);
  command.addOption(new Option('--also <PART,…>', 'the earlier form of these flags').argParser(listOption).hideHelp());
}

const fromConfigText = "properties file of Kafka's clients with TLS settings and credentials for the source cluster";
const fromSecretsOption = (): Option =>
  new Option(
    '--from-secrets <NAME>',
    "subdirectory of the brokers' mirror.secrets.dir with TLS settings and credentials for the source cluster",
  ).conflicts('fromConfig');
/** The schema registry's topic, which topic patterns do not match. */
const schemasTopic = '_schemas';

/** The settings of a mirror that the options name. */
async function readSettings(context: CliContext, options: SourceOptions): Promise<ReadonlyMap<string, string>> {
  const { from, topics, groups, also, fromConfig, fromSecrets } = options;
  const listed = also?.split(',').map((part) => part.trim());
  const hasSchemas = listed?.includes('schemas') === true;
  if (hasSchemas && topics === undefined)
    throw new CliError('CLI_USAGE', `--also schemas needs --topics, to which it adds ${schemasTopic}`);
  const others = listed?.filter((part) => part !== 'schemas').join(',');
  const named = {
    'bootstrap.servers': from,
    topics: hasSchemas ? `${topics},${schemasTopic}` : topics,
    groups,
    // The schemas are only a topic. An empty value would remove the other parts from an existing mirror.
    also: hasSchemas && others === '' ? undefined : others,
    ...Object.fromEntries(Object.keys(parts).map((part) => [`copy.${part}`, options[part as Part]?.toString()])),
  };
  return new Map([
    ...Object.entries(named).flatMap(([key, value]) => (value === undefined ? [] : [[key, value] as const])),
    ...(fromConfig === undefined ? [] : await readSource(context, fromConfig, options)),
    ...(fromSecrets === undefined ? [] : connectionSettings({ tls: undefined }, fromSecrets)),
  ]);
}

/** The settings of a mirror for the connection. @throws CliError */
async function readSource(
  context: CliContext,
  path: string,
  options: CommonOptions,
): Promise<readonly (readonly [string, string])[]> {
  const { tls, credentials, mechanism } = await readCommandConfig(context, path, '--from-config', options);
  if (credentials !== undefined && 'token' in credentials)
    throw new CliError(
      'CLI_USAGE',
      `--from-config ${path}: a mirror authenticates with a user and a password, not with a token`,
    );
  if (tls?.checkServerIdentity !== undefined)
    throw new CliError('CLI_USAGE', `--from-config ${path}: a mirror always checks the host name of certificates`);
  return connectionSettings({ tls, mechanism, ...(credentials && { credentials }) });
}

interface Security extends Pick<CommandConfig, 'tls'> {
  readonly mechanism?: string | undefined;
  readonly credentials?: { readonly user: string; readonly password: string };
}

/** Names every setting, because an empty value removes a former one. */
function connectionSettings(
  { tls, mechanism, credentials }: Security,
  secrets = '',
): readonly (readonly [string, string])[] {
  const text = (value: unknown): string => (value === undefined ? '' : String(value));
  return [
    ['tls', tls === undefined ? '' : 'true'],
    ['tls.ca', text(tls?.ca)],
    ['tls.certificate', text(tls?.cert)],
    ['tls.key', text(tls?.key)],
    ['sasl.mechanism', text(mechanism)],
    ['sasl.user', text(credentials?.user)],
    ['sasl.password', text(credentials?.password)],
    ['secrets', secrets],
  ];
}

function defineStatus(command: Command, context: CliContext): void {
  command
    .description('compare mirrors with their source; exits with 1 if something is missing, or there is no mirror')
    .argument('[NAME]', 'name of the mirror; default: all')
    .option('--max-lag <DURATION>', 'accept missing records that are newer than this, such as 2m', durationOption)
    .option('--allow-none', 'succeed if there is no mirror');
  addCommonOptions(command);
  command.action(async (name: string | undefined, options: StatusOptions) => {
    const request = { name: name ?? '', settings: [{ key: catchUpOption, value: String(catchUpMs) }] };
    const listed = await call(options, context, 'list', 'cannot list mirrors', request);
    const listedMs = context.clock.wallTimeMs();
    const mirrors: Mirror[] = [];
    for (const mirror of listed.mirrors) mirrors.push(await withUnusableQueues(options, context, mirror));
    const unhealthy = mirrors.filter((mirror) => !isHealthy(mirror, options.maxLag, listedMs));
    const text = mirrors
      .map((mirror) => describeStatus(mirror, !unhealthy.includes(mirror)) + formatTopics(mirror))
      .join('');
    printResult(context, options, mirrors, mirrors.length === 0 ? 'there are no mirrors\n' : text);
    if (mirrors.length === 0 && options.allowNone !== true)
      throw new CliError('CLI_FAILED', 'there are no mirrors; --allow-none makes this a success');
    if (unhealthy.length > 0)
      throw new CliError('CLI_FAILED', `not everything is copied by ${unhealthy.map((one) => one.name).join(', ')}`);
  });
}

function isHealthy({ missing, state, completeUntilMs }: Mirror, maxLagMs: number | undefined, nowMs: number): boolean {
  const isRecent = maxLagMs !== undefined && completeUntilMs >= Math.max(0, nowMs - maxLagMs);
  return state === 'active' && missing !== null && missing.every(({ kind }) => kind === 'records' && isRecent);
}

function defineAction(
  command: Command,
  context: CliContext,
  action: MirrorAction,
  description: string,
  done: string,
): void {
  command.description(description).argument('<NAME>', 'name of the mirror');
  addCommonOptions(command);
  command.action(async (name: string, options: CommonOptions) => {
    const response = await call(options, context, action, `cannot ${action} the mirror ${name}`, { name });
    printChange(context, options, `${done} mirror ${name}`, response);
  });
}

function defineStop(command: Command, context: CliContext): void {
  command
    .description('stop mirroring when nothing is missing, so that the topics can be written here')
    .argument('<NAME>', 'name of the mirror')
    .option('--topics <PATTERN,…>', 'only these topics (default: all, and the mirror itself)', listOption)
    .option('--accept-loss', 'stop even if something is missing, or the source cluster cannot be reached');
  addCommonOptions(command);
  command.action(async (name: string, options: StopOptions) => {
    const topics = options.topics?.split(',').map((topic) => topic.trim()) ?? [];
    const { acceptLoss = false } = options;
    const { mirror: reported, advice: leftOut } = await stop(options, context, { name, topics, acceptLoss });
    // Such a queue loses nothing by the stop, so it does not keep the other topics from being written.
    const mirror = isStopped(reported) ? await withUnusableQueues(options, context, reported) : reported;
    const unverified = options.json ? await findUnverified(options, context, mirror) : [];
    printResult(
      context,
      options,
      { ...mirror, unverified, advice: leftOut },
      describeStop(mirror) + describeFindings({ uncopied: [], advice: leftOut }),
    );
    if (!acceptLoss && mirror.missing?.some(({ kind }) => kind === unusableQueue))
      throw new CliError('CLI_FAILED', 'the topics are stopped, but this cluster cannot load all of their queues');
    if (isStopped(mirror)) return;
    const advice =
      acceptLoss || mirror.missing?.length === 0
        ? 'some partitions have no leader; repeat the command when they have one'
        : `${name} is not stopped; repeat the command when nothing is missing, or add --accept-loss`;
    throw new CliError('CLI_FAILED', advice);
  });
}

/** Repeats the request while the mirror catches up. It keeps running meanwhile, so the command can be interrupted. */
async function stop(
  options: CommonOptions,
  context: CliContext,
  request: Parameters<typeof call>[4],
): Promise<{ readonly mirror: Mirror; readonly advice: Response['advice'] }> {
  for (;;) {
    const { mirrors, advice } = await call(options, context, 'stop', `cannot stop the mirror ${request.name}`, request);
    const [mirror] = mirrors;
    if (mirror === undefined) throw new CliError('CLI_FAILED', 'the broker responds without the mirror');
    if (!mirror.isCatchingUp) return { mirror, advice };
    const offsets = (mirror.missing ?? []).reduce((sum, one) => sum + one.offsets, 0);
    context.stderr.write(`waiting for ${offsets} offsets to be copied\n`);
  }
}
