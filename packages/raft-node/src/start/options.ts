import { conforms, defineOptions, is, type Network, type OptionsReader, type Rule, type Tls } from '@streambus/runtime';
import type { AnyChannel, TransportTlsOptions } from '@streambus/transport';
import * as z from 'zod/mini';
import type { RaftNodeObserver } from '../api/observer.ts';
import type { StartRaftNodeDependencies, StartRaftNodeOptions } from '../api/start-options.ts';
import type { StateMachine } from '../api/state-machine.ts';
import { loggerField, observerRule, stateMachineRule } from '../driver/dependencies.ts';
import { type CommonSettings, commonFields } from '../driver/settings.ts';
import { invalidOptions } from '../errors/errors.ts';
import { listenRule, peerAddressRule } from '../peers/address-rules.ts';
import { type Environment, environmentFields } from '../storage/environment.ts';

type Given = 'directory' | 'peers' | 'stateMachine' | 'whenEmpty' | 'plaintext' | 'logger';

export interface StartSettings extends CommonSettings, Required<Pick<StartRaftNodeOptions, Given>> {
  readonly listen?: string | undefined;
  readonly tls?: TransportTlsOptions | undefined;
  readonly admitsUnknown?: StartRaftNodeOptions['admitsUnknown'] | undefined;
  readonly observer?: RaftNodeObserver | undefined;
  readonly channels?: readonly AnyChannel[] | undefined;
}

/** The transport checks the rest. The prefix is reserved, so that a later version can add channels. */
export const channelRule: Rule = [
  (value) =>
    conforms(value, is.object) && 'codec' in (value as object) && !`${(value as AnyChannel).name}`.startsWith('raft.'),
  'a result of defineRequest or defineChannel whose name does not begin with "raft."',
];

function startFields() {
  const { clusterId, nodeId, ...limits } = commonFields();
  const address = z.custom<string>(...peerAddressRule);
  return {
    clusterId,
    nodeId,
    directory: z.string().check(z.minLength(1)),
    peers: z.record(z.string(), address, 'an object of addresses by node id'),
    whenEmpty: z._default(z.enum(['bootstrap', 'join', 'refuse', 'enroll']), 'bootstrap'),
    listen: z.optional(z.custom<string>(...listenRule)),
    tls: z.optional(z.custom<TransportTlsOptions>(...is.object)),
    admitsUnknown: z.optional(z.custom<StartRaftNodeOptions['admitsUnknown']>(...is.function)),
    plaintext: z._default(z.enum(['loopback-only', 'anywhere-without-encryption']), 'loopback-only'),
    logger: loggerField(),
    observer: z.optional(z.custom<RaftNodeObserver>(...observerRule)),
    channels: z.optional(z.array(z.custom<AnyChannel>(...channelRule))),
    ...limits,
  };
}

export const readStartOptions: OptionsReader<StartRaftNodeOptions, StartSettings> = defineOptions(
  'startRaftNode',
  () => z.object({ ...startFields(), stateMachine: z.custom<StateMachine>(...stateMachineRule) }),
  invalidOptions,
);

export const maxBytesRule: Rule = is.optional(is.limit(1));

export const readStoreOptions: OptionsReader<
  Omit<StartRaftNodeOptions, 'stateMachine'>,
  Omit<StartSettings, 'stateMachine'> & {
    readonly maxBytes?: number | undefined;
    readonly tables?: readonly { readonly name: string }[] | undefined;
    readonly expiryGraceMs?: number | undefined;
  }
> = defineOptions(
  'startStore',
  () =>
    z.strictObject({
      ...startFields(),
      maxBytes: z.optional(z.custom<number>(...maxBytesRule)),
      // The store checks these two.
      tables: z.optional(z.custom<readonly { readonly name: string }[]>()),
      expiryGraceMs: z.optional(z.custom<number>()),
    }),
  invalidOptions,
);

export interface StartEnvironment extends Omit<Environment, 'logger'> {
  readonly network?: Network | undefined;
  readonly tls?: Tls | undefined;
}

export const readStartDependencies: OptionsReader<StartRaftNodeDependencies, StartEnvironment> = defineOptions(
  'startRaftNode',
  () => {
    const { disk, clock, random } = environmentFields();
    return z.looseObject({
      disk,
      clock,
      random,
      network: z.optional(z.custom<Network>(...is.network)),
      tls: z.optional(z.custom<Tls>(...is.tls)),
    });
  },
  invalidOptions,
);
