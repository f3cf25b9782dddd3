import { assertNever } from '@streambus/runtime';
import { allocateProducerIds } from '../brokers/allocate-producer-ids.ts';
import {
  drainBroker,
  fenceBroker,
  registerBroker,
  unfenceBroker,
  unregisterBroker,
  updateBroker,
} from '../brokers/apply-brokers.ts';
import type { BatchCommand, MetadataCommand, SingleCommand } from '../commands/commands.ts';
import type { BatchResult, CommandAnswer, Refusal, SingleResult } from '../commands/results.ts';
import { isRefusalCode, MetadataError } from '../errors/errors.ts';
import { setFeatureLevel } from '../features/set-feature-level.ts';
import {
  beginReassignment,
  cancelReassignment,
  changePartition,
  electPreferredLeaders,
  electUncleanLeaders,
  finishReassignment,
} from '../partitions/apply-partitions.ts';
import { continueWithout, reportLostReplicas } from '../partitions/apply-replicas.ts';
import {
  changeAccessRules,
  changeScramCredentials,
  configureClientQuotas,
  createDelegationToken,
  expireDelegationToken,
  renewDelegationToken,
} from '../security/apply-security.ts';
import { configureResource } from '../settings/apply-resources.ts';
import type { MetadataDelta } from '../state/delta.ts';
import { Draft } from '../state/draft.ts';
import type { MetadataState } from '../state/state.ts';
import { addPartitions, configureBroker, configureTopic, createTopic, deleteTopic } from '../topics/apply-topics.ts';

const maxCommandsPerBatch = 10_000;

/** The result of applying a command to a state. */
export interface Transition {
  /** The next state, or the unchanged state if the command was refused. */
  readonly state: MetadataState;
  readonly answer: CommandAnswer;
  /** The changes, computed when read; undefined if the command was refused. */
  readonly delta: MetadataDelta | undefined;
}

/**
 * Applies a command. Only this function changes the state. It is pure: the same state and command give the same
 * transition on every replica. It can also test a command that is not proposed (`validateOnly` in Kafka).
 */
export function applyCommand(state: MetadataState, command: MetadataCommand): Transition {
  const draft = new Draft(state);
  const attempt = command.kind === 'batch' ? tryBatch(draft, command) : trySingle(draft, command);
  if ('code' in attempt) {
    return { state, answer: { status: 'refused', version: state.version, refusal: attempt }, delta: undefined };
  }
  const { state: next, delta } = draft.finish();
  return new Step(next, { status: 'applied', version: next.version, result: attempt }, delta);
}

class Step implements Transition {
  readonly state: MetadataState;
  readonly answer: CommandAnswer;
  readonly #makeDelta: () => MetadataDelta;
  #delta: MetadataDelta | undefined;

  constructor(state: MetadataState, result: CommandAnswer, makeDelta: () => MetadataDelta) {
    this.state = state;
    this.answer = result;
    this.#makeDelta = makeDelta;
  }

  get delta(): MetadataDelta {
    this.#delta ??= this.#makeDelta();
    return this.#delta;
  }
}

function tryBatch(draft: Draft, { commands }: BatchCommand): BatchResult | Refusal {
  if (commands.length < 1 || commands.length > maxCommandsPerBatch) {
    const allowed = `1 to ${maxCommandsPerBatch}`;
    return { code: 'INVALID_REQUEST', message: `a batch has ${commands.length} commands; it must have ${allowed}` };
  }
  const results: SingleResult[] = [];
  for (const [commandIndex, command] of commands.entries()) {
    const attempt = trySingle(draft, command);
    if ('code' in attempt) return { ...attempt, commandIndex };
    results.push(attempt);
  }
  return { kind: 'batch', results };
}

function trySingle(draft: Draft, command: SingleCommand): SingleResult | Refusal {
  try {
    return applySingle(draft, command);
  } catch (error) {
    if (error instanceof MetadataError && isRefusalCode(error.code))
      return { code: error.code, message: error.message };
    throw error;
  }
}

function applySingle(draft: Draft, command: SingleCommand): SingleResult {
  switch (command.kind) {
    case 'registerBroker':
      return registerBroker(draft, command);
    case 'updateBroker':
      return updateBroker(draft, command);
    case 'fenceBroker':
      return fenceBroker(draft, command);
    case 'unfenceBroker':
      return unfenceBroker(draft, command);
    case 'drainBroker':
      return drainBroker(draft, command);
    case 'unregisterBroker':
      return unregisterBroker(draft, command);
    case 'createTopic':
      return createTopic(draft, command);
    case 'deleteTopic':
      return deleteTopic(draft, command);
    case 'configureTopic':
      return configureTopic(draft, command);
    case 'configureBroker':
      return configureBroker(draft, command);
    case 'configureResource':
      return configureResource(draft, command);
    case 'addPartitions':
      return addPartitions(draft, command);
    case 'changePartition':
      return changePartition(draft, command);
    case 'electPreferredLeaders':
      return electPreferredLeaders(draft, command);
    case 'electUncleanLeaders':
      return electUncleanLeaders(draft, command);
    case 'reportLostReplicas':
      return reportLostReplicas(draft, command);
    case 'continueWithout':
      return continueWithout(draft, command);
    case 'beginReassignment':
      return beginReassignment(draft, command);
    case 'finishReassignment':
      return finishReassignment(draft, command);
    case 'cancelReassignment':
      return cancelReassignment(draft, command);
    case 'allocateProducerIds':
      return allocateProducerIds(draft, command);
    case 'setFeatureLevel':
      return setFeatureLevel(draft, command);
    case 'changeAccessRules':
      return changeAccessRules(draft, command);
    case 'changeScramCredentials':
      return changeScramCredentials(draft, command);
    case 'configureClientQuotas':
      return configureClientQuotas(draft, command);
    case 'createDelegationToken':
      return createDelegationToken(draft, command);
    case 'renewDelegationToken':
      return renewDelegationToken(draft, command);
    case 'expireDelegationToken':
      return expireDelegationToken(draft, command);
    default:
      return assertNever(command, 'metadata command');
  }
}
