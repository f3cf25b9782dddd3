import {
  conforms,
  defineOptions,
  is,
  type Logger,
  type OptionsReader,
  type Rule,
  silentLogger,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import type { RaftNodeObserver } from '../api/observer.ts';
import type { RaftNetwork, RaftNodeDependencies } from '../api/raft-node.ts';
import type { StateMachine } from '../api/state-machine.ts';
import { invalidOptions } from '../errors/errors.ts';
import { type Environment, environmentFields, type Fields } from '../storage/environment.ts';
import { observerMethods } from './callbacks.ts';

export interface ReplicaDependencies extends Environment {
  readonly stateMachine: StateMachine;
  readonly network?: RaftNetwork | undefined;
  readonly observer?: RaftNodeObserver | undefined;
}

const [isOptionalFunction] = is.optional(is.function);
const [isOptionalBoolean] = is.optional(is.boolean);
const field = (value: unknown, name: string): unknown => Reflect.get(Object(value), name);

/** `restore` is never called beside `beginRestore`, so either is enough. */
const restoreMethods = ['restore', 'beginRestore'];

export const stateMachineRule: Rule = [
  (value) =>
    conforms(value, is.withMethods('', 'apply', 'snapshot')) &&
    restoreMethods.every((name) => isOptionalFunction(field(value, name))) &&
    ['isPersistent', 'hasImmutableSnapshots'].every((name) => isOptionalBoolean(field(value, name))) &&
    restoreMethods.some((name) => field(value, name) !== undefined),
  'a StateMachine with the methods apply, snapshot and restore, whose isPersistent and hasImmutableSnapshots are booleans or missing',
];

export const observerRule: Rule = [
  (value) => conforms(value, is.object) && observerMethods.every((name) => isOptionalFunction(field(value, name))),
  `an object whose ${observerMethods.join(', ')} are functions or missing`,
];

/** Without types it is easy to pass the runtime's `network` (its sockets) here. */
export const networkRule: Rule = [
  (value) =>
    conforms(field(value, 'transport'), is.withMethods('', 'send', 'receive', 'subscribe', 'connectedPeers')) &&
    conforms(field(field(value, 'channels'), 'introduction'), is.object),
  '{ transport, channels }: a transport of @streambus/transport, and createRaftChannels()',
];

/** A node needs `child`, which `console` lacks. */
export function loggerField(): Fields<Environment>['logger'] {
  const [isLogger] = is.withMethods('', 'debug', 'info', 'warn', 'error', 'child');
  const allowed =
    'a logger with debug, info, warn, error and child: pino, or createConsoleLogger of @streambus/runtime/node';
  return z._default(z.custom<Logger>(isLogger, allowed), () => silentLogger);
}

export const readDependencies: OptionsReader<RaftNodeDependencies, ReplicaDependencies> = defineOptions(
  'createRaftNode',
  () =>
    z.looseObject({
      ...environmentFields(),
      logger: loggerField(),
      stateMachine: z.custom<StateMachine>(...stateMachineRule),
      network: z.optional(z.custom<RaftNetwork>(...networkRule)),
      observer: z.optional(z.custom<RaftNodeObserver>(...observerRule)),
    }),
  invalidOptions,
);
