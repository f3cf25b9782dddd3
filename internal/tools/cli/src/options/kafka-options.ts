import { didYouMean } from '@streambus/settings';
import { type Command, InvalidArgumentError, Option } from 'commander';

/** Another name of an option, which sets the same value. */
class Alias extends Option {
  readonly #of: Option;

  constructor(flag: string, of: Option) {
    super(`${flag}${of.flags.replace(/^.*?(?= [<[]|$)/, '')}`, of.description);
    this.#of = of;
    if (of.parseArg !== undefined) this.parseArg = of.parseArg;
    this.hideHelp();
  }

  override attributeName(): string {
    return this.#of.attributeName();
  }
}

/**
 * Adds the names that options have in Kafka's tools. Help does not show them.
 *
 * @param aliases - such as `{ '--replication-factor': '--replicas' }`
 */
export function addAliases(command: Command, aliases: Readonly<Record<string, string>>): void {
  for (const [alias, flag] of Object.entries(aliases)) {
    const of = command.options.find(({ long }) => long === flag);
    if (of !== undefined) command.addOption(new Alias(alias, of));
  }
}

/** Reads `true` or `false` in a `KEY=VALUE` option of Kafka's tools. */
export function toSwitch(key: string, value: string): boolean {
  if (/^(true|false)$/i.test(value)) return value.toLowerCase() === 'true';
  throw new InvalidArgumentError(`${key} is ${JSON.stringify(value)}. Allowed: true or false.`);
}

/** The handlers of Kafka's `--property KEY=VALUE` options for one tool. Each fills in a part of the result. */
export type Properties<Result> = Readonly<Record<string, (result: Result, value: string, key: string) => Result>>;

/** Reads a repeated `--property KEY=VALUE`. */
export function propertyOption<Result>(
  properties: Properties<Result>,
  none: Result,
): (text: string, earlier?: Result) => Result {
  return (text, earlier = none) => {
    const equals = text.indexOf('=');
    const key = equals < 0 ? text : text.slice(0, equals);
    const apply = Object.hasOwn(properties, key) ? properties[key] : undefined;
    if (equals >= 0 && apply !== undefined) return apply(earlier, text.slice(equals + 1), key);
    const names = Object.keys(properties);
    throw new InvalidArgumentError(`Allowed: KEY=VALUE with ${names.join(', ')}${didYouMean(key, names)}`);
  };
}

/** The actions of kafka-topics and kafka-consumer-groups, with our subcommands. */
const actions: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  topics: {
    '--create': 'create',
    '--list': 'list',
    '--describe': 'describe',
    '--alter': 'alter',
    '--delete': 'delete',
  },
  groups: {
    '--alter': 'alter',
    '--list': 'list',
    '--describe': 'describe',
    '--reset-offsets': 'reset',
    '--delete-offsets': 'delete-offsets',
    '--delete': 'delete',
  },
};

/** Rewrites the kafka-topics style `topics --create --topic orders` to `topics create --topic orders`. */
export function readKafkaActions(args: readonly string[]): readonly string[] {
  const [command = '', ...rest] = args;
  const known = Object.hasOwn(actions, command) ? actions[command] : undefined;
  const action = rest.find((arg) => known !== undefined && Object.hasOwn(known, arg));
  const subcommand = action === undefined ? undefined : known?.[action];
  // After a subcommand it is an ordinary option.
  if (action === undefined || subcommand === undefined || rest[0]?.startsWith('-') !== true) return args;
  return [command, subcommand, ...rest.toSpliced(rest.indexOf(action), 1)];
}
