import { checkRemoteOption, mirrorActions, readMirrorSettings } from '@streambus/broker-api';
import { type ErrorName, errorCode } from '@streambus/kafka';
import { MetadataError, metadataLevel, mirrorsFromLevel, submitEach, type Topic } from '@streambus/metadata';
import { nameSome } from '@streambus/runtime';
import { adoptRules, keepRules } from '../acls/existing-rules.ts';
import { isOtherSource, isSourceMark } from '../acls/source-marks.ts';
import {
  changesOf,
  copiedRulesKey,
  definitionProblem,
  type MirrorDefinition,
  type MirrorState,
  mirrorSettings,
  mirrorsIn,
  readDefinition,
  secretsProblem,
} from '../definition/mirror-definition.ts';
import { createTopicFilter } from '../definition/name-patterns.ts';
import type { DescribedMirror, DescribedPartition, MirrorReport } from '../ports/dependencies.ts';
import { returnCommands } from '../returning/begin-return.ts';
import {
  describeUnmatchedNames,
  requireAbsent,
  requireReturning,
  requireSettings,
  requireUnchanged,
  withSource,
} from './check-source.ts';
import { Comparison, type ComparisonDependencies } from './comparison.ts';
import { fitResponse, type MirrorResponse } from './fit-response.ts';
import type { MirrorLocks } from './mirror-locks.ts';
import { type MirrorRequest, nameOf } from './partition-reports.ts';
import { Refusal } from './refusal.ts';
import { stopTopics } from './stop-topics.ts';

/** Not a setting of the mirror: whether existing topics may lose records that the source cluster does not have. */
const truncateOption = 'truncate';

interface Dependencies extends ComparisonDependencies {
  readonly locks: MirrorLocks;
}

/** Handles authorized mirror requests. */
export class MirrorRequests {
  readonly #dependencies: Dependencies;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
  }

  async respond(request: MirrorRequest, version: number): Promise<MirrorResponse> {
    return fitResponse(await this.#handle(request, version));
  }

  async #handle(request: MirrorRequest, version: number): Promise<MirrorResponse> {
    try {
      if (mirrorActions[request.action] === 'create') {
        const { truncated, warning } = await this.#dependencies.locks.run(request.name, () =>
          this.#create(request.name, readMirrorSettings(request.settings)),
        );
        return {
          errorCode: errorCode('NONE'),
          mirrors: [withWarning(await this.#describe(this.#find(request.name)), warning)],
          truncated,
        };
      }
      return { errorCode: errorCode('NONE'), mirrors: [...(await this.#execute(request, version))] };
    } catch (thrown) {
      if (thrown instanceof Refusal) return refused(thrown.error, thrown.message);
      if (thrown instanceof MetadataError) return refused('INVALID_REQUEST', thrown.message);
      throw thrown;
    }
  }

  async #execute(request: MirrorRequest, version: number): Promise<readonly DescribedMirror[]> {
    const { name } = request;
    switch (mirrorActions[request.action]) {
      case 'list':
        return this.#list(name, readMirrorSettings(request.settings).get(checkRemoteOption) !== 'false');
      case 'alter': {
        const warning = await this.#dependencies.locks.run(name, () =>
          this.#alter(this.#find(name), readMirrorSettings(request.settings)),
        );
        return (await this.#listChanged(name)).map((mirror) => withWarning(mirror, warning));
      }
      case 'pause':
        await this.#setState(await this.#findLatest(name), 'paused');
        return this.#listChanged(name);
      case 'resume':
        await this.#setState(await this.#findLatest(name), 'active');
        return this.#listChanged(name);
      case 'stop':
        return [await this.#stop(await this.#findLatest(name), request, version)];
      default:
        throw new Refusal('INVALID_REQUEST', `there is no action ${request.action}`);
    }
  }

  #find(name: string): MirrorDefinition {
    const found = mirrorsIn(this.#dependencies.store.state).find((mirror) => mirror.name === name);
    if (found === undefined) throw new Refusal('RESOURCE_NOT_FOUND', `there is no mirror ${name}`);
    return found;
  }

  /** With old patterns a stop would compare too little, and a write would bring a stopped mirror back. */
  async #findLatest(name: string): Promise<MirrorDefinition> {
    await this.#dependencies.store.read({ barrier: true });
    return this.#find(name);
  }

  /** @param isThorough - false for the console, which polls and must work without a controller */
  async #list(name: string, isThorough: boolean): Promise<readonly DescribedMirror[]> {
    const { store } = this.#dependencies;
    // A broker with old metadata would report success for mirrors and topics that it does not know.
    await store.read({ barrier: isThorough });
    const mirrors = name === '' ? mirrorsIn(store.state) : [this.#find(name)];
    return Promise.all(mirrors.map((mirror) => this.#status(mirror, isThorough)));
  }

  async #status(mirror: MirrorDefinition, isThorough: boolean): Promise<DescribedMirror> {
    using comparison = new Comparison(this.#dependencies, mirror);
    const verdict = await comparison.status(isThorough);
    return { ...describeMirror(mirror, comparison.topics, verdict), missing: [...verdict.missing] };
  }

  /**
   * Responds once every broker has applied the change: records that the source receives after a pause must not be
   * copied.
   */
  async #listChanged(name: string): Promise<readonly DescribedMirror[]> {
    const { problem } = await this.#dependencies.reports.ask('follow', name);
    const mirror = await this.#describe(this.#find(name));
    return [{ ...mirror, problem: problem || mirror.problem }];
  }

  async #describe(mirror: MirrorDefinition): Promise<DescribedMirror> {
    const { reports, topicsOf } = this.#dependencies;
    return describeMirror(mirror, topicsOf(mirror.name), await reports.ask('report', mirror.name));
  }

  /** @returns a description of the records that a failback truncates; empty if there are none */
  async #create(
    name: string,
    given: ReadonlyMap<string, string>,
  ): Promise<{ readonly truncated: string; readonly warning: string }> {
    const { store } = this.#dependencies;
    const mayTruncate = given.get(truncateOption) === 'true';
    const settings = new Map([...given].filter(([key]) => key !== truncateOption));
    if (metadataLevel(store.state) < mirrorsFromLevel)
      throw new Refusal('UNSUPPORTED_VERSION', 'mirrors need brokers of this version; the cluster is being upgraded');
    const problem = definitionProblem(name, settings);
    if (problem !== undefined) throw new Refusal('INVALID_REQUEST', problem);
    this.#requireUnused(name);
    const definition = readDefinition(name, settings);
    const { returning, uncopied, marks, warning } = await withSource(this.#dependencies, definition, async (source) => {
      await requireSettings(definition, source);
      const unmatched = await describeUnmatchedNames(definition, source);
      const failback = await requireReturning(this.#dependencies, definition, source, mayTruncate);
      // The operator may have deleted every topic of a failback here, so that all are copied again.
      const rules = mayTruncate
        ? await adoptRules(definition, source, store.state)
        : keepRules(definition, store.state);
      return { ...failback, marks: rules.marks, warning: [unmatched, rules.warning].filter(Boolean).join('; ') };
    });
    if (marks.length > 0) settings.set(copiedRulesKey, marks.join(','));
    const changes = Array.from(settings, ([key, value]) => ({ operation: 'set', key, value }) as const);
    // The checks of the source cluster can take long.
    requireUnchanged(await store.read({ barrier: true }), returning);
    this.#requireUnused(name);
    const [refusal, ...others] = await submitEach(this.#dependencies, [
      // An unreachable broker may submit the same name, and its credentials must not be used with this address.
      { kind: 'configureResource', resource: 'mirror', name, changes, replace: true },
      ...returnCommands(name, returning),
    ]);
    const problems = [refusal, ...others].flatMap((one) => (one === undefined ? [] : [one.message]));
    if (problems.length === 0) return { truncated: uncopied, warning };
    const advice = refusal === undefined ? `; stop the mirror ${name}, and create it again` : '';
    throw new Refusal('INVALID_REQUEST', `${problems.slice(0, 5).join('; ')}${advice}`);
  }

  #requireUnused(name: string): void {
    if (this.#dependencies.store.state.resourceConfigs.mirror.has(name))
      throw new Refusal('INVALID_REQUEST', `there is a mirror ${name} already`);
  }

  /** Changes how the source cluster is reached, and what is copied. @returns a warning, or an empty string */
  async #alter(before: MirrorDefinition, given: ReadonlyMap<string, string>): Promise<string> {
    const { name } = before;
    const settings = new Map([...before.settings, ...given]);
    // A removed password must not be used for the check of the new address.
    for (const [key, value] of given) if (value === '') settings.delete(key);
    const own = new Map([...settings].filter(([key]) => key !== copiedRulesKey));
    const problem = definitionProblem(name, own) ?? secretsProblem(before.settings, given);
    if (problem !== undefined) throw new Refusal('INVALID_REQUEST', problem);
    const definition = readDefinition(name, settings);
    const { identity, warning } = await withSource(this.#dependencies, definition, async (source) => {
      await requireSettings(definition, source, createTopicFilter(before.topics));
      await requireAbsent(this.#dependencies, before, definition, source);
      return { identity: source.identity, warning: await describeUnmatchedNames(definition, source) };
    });
    const changed = new Map(given);
    const marks = (await this.#findLatest(name)).settings.get(copiedRulesKey)?.split(',') ?? [];
    // By giving the address, the operator accepts the cluster that is there now.
    if (given.has(mirrorSettings.from) && isOtherSource(identity, new Set(marks)))
      changed.set(copiedRulesKey, marks.filter((mark) => !isSourceMark(mark)).join(','));
    const changes = changesOf(before.settings, changed);
    await this.#dependencies.store.configureResource({ resource: 'mirror', name, changes });
    const dropped = before.also.filter((part) => !definition.also.includes(part));
    const notice = dropped.length > 0 && `it no longer copies ${dropped.join(' and ')}, which --also does not name`;
    const kept = before.also.includes('acls') ? '' : keepRules(definition, this.#dependencies.store.state).warning;
    return [notice, warning, kept].filter(Boolean).join('; ');
  }

  async #setState({ name, state }: MirrorDefinition, value: MirrorState): Promise<void> {
    if (state === 'stopping')
      throw new Refusal('INVALID_REQUEST', `${name} is being stopped; repeat "streambus mirror stop ${name}"`);
    const changes = [{ operation: 'set', key: mirrorSettings.state, value } as const];
    await this.#dependencies.store.configureResource({ resource: 'mirror', name, changes });
  }

  /** Ends the copy of topics, or of all with the mirror itself. */
  async #stop(mirror: MirrorDefinition, request: MirrorRequest, version: number): Promise<DescribedMirror> {
    const { store, topicsOf } = this.#dependencies;
    const isWanted = request.topics.length === 0 ? () => true : createTopicFilter(request.topics.join(','));
    const result = await stopTopics(this.#dependencies, mirror, request);
    const { missing, isStopped, isCatchingUp } = result;
    // A client of version 0 would take the response for a success.
    if (version === 0 && missing.length > 0) {
      const reasons = nameSome(missing.map(({ message }) => message));
      throw new Refusal('POLICY_VIOLATION', `${reasons}; a newer streambus command can accept the loss`);
    }
    const left = topicsOf(mirror.name).filter(({ name }) => isWanted(name));
    const now = mirrorsIn(store.state).find(({ name }) => name === mirror.name);
    const described = describeMirror(mirror, left, result);
    const stopped = result.partitions.filter(({ state }) => state === 'stopped');
    return {
      ...described,
      state: isStopped ? 'stopping' : (now?.state ?? mirror.state),
      partitions: [...stopped, ...described.partitions],
      missing: [...missing],
      isStopped,
      isCatchingUp,
    };
  }
}

/** Describes a mirror with all partitions of these topics, including partitions that no leader has reported. */
function describeMirror(mirror: MirrorDefinition, own: readonly Topic[], report: MirrorReport): DescribedMirror {
  const known = new Map(report.partitions.map((partition) => [nameOf(partition), partition]));
  const partitions = own.flatMap((topic) =>
    topic.partitions.map((_, index) => known.get(`${topic.name}-${index}`) ?? unknownPartition(topic, index)),
  );
  const { name, from, topics, groups, state } = mirror;
  const uncompared = { missing: null, isStopped: false, isCatchingUp: false };
  return { name, from, topics, groups, state, problem: report.problem, partitions, ...uncompared };
}

function unknownPartition({ name }: Topic, partition: number): DescribedPartition {
  const problem = 'its leader does not respond';
  return { topic: name, partition, state: 'unknown', endOffset: -1, sourceEndOffset: -1, lagMs: -1, problem };
}

function refused(error: ErrorName, errorMessage: string): MirrorResponse {
  return { errorCode: errorCode(error), errorMessage, mirrors: [] };
}

function withWarning(mirror: DescribedMirror, warning: string): DescribedMirror {
  return { ...mirror, problem: [mirror.problem, warning].filter((text) => text !== '').join('; ') };
}
