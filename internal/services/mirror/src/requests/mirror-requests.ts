import { catchUpOption, checkRemoteOption, mirrorActions, readMirrorSettings } from '@streambus/broker-api';
import { type ErrorName, errorCode } from '@streambus/kafka';
import {
  type ConfigValues,
  conditionsFromLevel,
  MetadataError,
  metadataLevel,
  mirrorsFromLevel,
  submitEach,
  type Topic,
} from '@streambus/metadata';
import { nameSome } from '@streambus/runtime';
import { adoptRules, keepRules } from '../acls/existing-rules.ts';
import { isOtherSource, isSourceMark } from '../acls/source-marks.ts';
import {
  changeCommand,
  changesOf,
  copiedRulesKey,
  creationCommand,
  definitionProblem,
  isMarksKey,
  isStale,
  type MirrorDefinition,
  type MirrorState,
  mirrorSettings,
  mirrorsIn,
  readDefinition,
  secretsProblem,
  stateCommand,
} from '../definition/mirror-definition.ts';
import { createTopicFilter } from '../definition/name-patterns.ts';
import { partsProblem, resolveParts } from '../definition/parts.ts';
import { inheritParts, withParts } from '../kinds/inherit-parts.ts';
import { adoptKinds } from '../kinds/item-copier.ts';
import type { DescribedMirror, DescribedPartition, MirrorReport } from '../ports/dependencies.ts';
import { returnCommands } from '../returning/begin-return.ts';
import { findSurplus } from '../returning/find-surplus.ts';
import { describeRanges } from '../returning/uncopied-ranges.ts';
import { AcceptedLosses } from './accepted-losses.ts';
import {
  describeUnmatchedNames,
  requireAbsent,
  requireReturning,
  requireSettings,
  requireUnchanged,
  withSource,
} from './check-source.ts';
import { Comparison, type ComparisonDependencies, type Verdict } from './comparison.ts';
import { fitResponse, type MirrorResponse } from './fit-response.ts';
import type { MirrorLocks } from './legacy-locks.ts';
import { withFindingsInMessages } from './legacy-responses.ts';
import { type MirrorRequest, nameOf } from './partition-reports.ts';
import { type Findings, Refusal } from './refusal.ts';
import { stopTopics } from './stop-topics.ts';

/** Not a setting of the mirror: whether existing topics may lose records that the source cluster does not have. */
const truncateOption = 'truncate';
const maxAttempts = 20;
/** A failback of up to this many topics begins in one step with its mirror. */
const maxAtomicTopics = 199;
const maxCatchUpMs = 60_000;

interface Outcome extends Partial<Findings> {
  readonly error?: ErrorName;
  readonly errorMessage?: string;
  readonly mirrors?: readonly DescribedMirror[];
}

interface Dependencies extends ComparisonDependencies {
  readonly locks: MirrorLocks;
}

/** Handles authorized mirror requests. */
export class MirrorRequests {
  readonly #dependencies: Dependencies;
  readonly #losses: AcceptedLosses;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
    this.#losses = new AcceptedLosses(dependencies);
  }

  async respond(request: MirrorRequest, version: number): Promise<MirrorResponse> {
    const outcome = await this.#execute(request, version).catch((thrown: unknown): Outcome => {
      if (thrown instanceof Refusal) return { ...thrown.findings, error: thrown.error, errorMessage: thrown.message };
      if (isStale(thrown))
        return { error: 'INVALID_REQUEST', errorMessage: 'another command has changed the mirror; repeat this one' };
      if (thrown instanceof MetadataError) return { error: 'INVALID_REQUEST', errorMessage: thrown.message };
      throw thrown;
    });
    const { error = 'NONE', errorMessage = null, mirrors = [], advice = [], uncopied = [] } = outcome;
    const response = { errorCode: errorCode(error), errorMessage, mirrors, advice, uncopied };
    const truncated = error === 'NONE' ? describeRanges(uncopied) : '';
    return fitResponse({ ...(version < 3 ? withFindingsInMessages(response) : response), truncated });
  }

  async #execute(request: MirrorRequest, version: number): Promise<Outcome> {
    const { name } = request;
    const given = readMirrorSettings(request.settings);
    switch (mirrorActions[request.action]) {
      case 'list':
        return { mirrors: await this.#list(name, given) };
      case 'create': {
        const findings = await this.#change(name, () => this.#create(name, given));
        this.#losses.forget(name);
        using comparison = new Comparison(this.#dependencies, this.#find(name));
        const missing = version < 3 ? null : [...(await comparison.omissions())];
        const advice = [...findings.advice, ...(version < 3 ? [] : await comparison.leftOut())];
        return { ...findings, advice, mirrors: [{ ...(await this.#describe(this.#find(name))), missing }] };
      }
      case 'alter': {
        const advice = await this.#change(name, () => this.#alter(this.#find(name), given));
        return { advice, mirrors: await this.#listChanged(name) };
      }
      case 'pause':
        await this.#change(name, () => this.#setState(this.#find(name), 'paused'));
        return { mirrors: await this.#listChanged(name) };
      case 'resume':
        await this.#change(name, () => this.#setState(this.#find(name), 'active'));
        return { mirrors: await this.#listChanged(name) };
      case 'stop': {
        const earlier = this.#losses.describe(name);
        const outcome = await this.#stop(await this.#findLatest(name, earlier), request, version);
        return { ...outcome, advice: [...earlier, ...(outcome.advice ?? [])] };
      }
      default:
        throw new Refusal('INVALID_REQUEST', `there is no action ${request.action}`);
    }
  }

  /** Runs `work` on the latest metadata, and again if its write is refused because another command was faster. */
  async #change<Result>(name: string, work: () => Promise<Result>): Promise<Result> {
    const { store, locks } = this.#dependencies;
    for (let attempt = 1; ; attempt++) {
      if (metadataLevel(await store.read({ barrier: true })) < conditionsFromLevel) return locks.run(name, work);
      try {
        return await work();
      } catch (thrown) {
        if (!isStale(thrown) || attempt === maxAttempts) throw thrown;
      }
    }
  }

  #find(name: string, advice: readonly string[] = []): MirrorDefinition {
    const found = mirrorsIn(this.#dependencies.store.state).find((mirror) => mirror.name === name);
    if (found === undefined)
      throw new Refusal('RESOURCE_NOT_FOUND', `there is no mirror ${name}`, { advice, uncopied: [] });
    return found;
  }

  /** With old patterns a stop would compare too little, and a write would bring a stopped mirror back. */
  async #findLatest(name: string, advice: readonly string[] = []): Promise<MirrorDefinition> {
    await this.#dependencies.store.read({ barrier: true });
    return this.#find(name, advice);
  }

  async #list(name: string, options: ReadonlyMap<string, string>): Promise<readonly DescribedMirror[]> {
    const { store } = this.#dependencies;
    // False for the console, which polls and must work without a controller.
    const isThorough = options.get(checkRemoteOption) !== 'false';
    const catchUpMs = Math.min(Number(options.get(catchUpOption)) || 0, maxCatchUpMs);
    // A broker with old metadata would report success for mirrors and topics that it does not know.
    await store.read({ barrier: isThorough });
    const mirrors = name === '' ? mirrorsIn(store.state) : [this.#find(name)];
    return Promise.all(
      mirrors.map(async (mirror) => {
        using comparison = new Comparison(this.#dependencies, mirror);
        const verdict = await comparison.status(isThorough, catchUpMs);
        return describeMirror(mirror, comparison.topics, verdict);
      }),
    );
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

  async #create(name: string, given: ReadonlyMap<string, string>): Promise<Findings> {
    const { store } = this.#dependencies;
    const mayTruncate = given.get(truncateOption) === 'true';
    if (metadataLevel(store.state) < mirrorsFromLevel)
      throw new Refusal('UNSUPPORTED_VERSION', 'mirrors need brokers of this version; the cluster is being upgraded');
    const requested = new Map([...given].filter(([key]) => key !== truncateOption));
    const named = readDefinition(name, this.#resolveNew(name, requested));
    this.#requireUnused(name);
    const inherited = await withSource(this.#dependencies, named, (source) =>
      inheritParts(source, named, requested, { state: store.state, mayTruncate }),
    );
    const settings = this.#resolveNew(name, inherited.given);
    const definition = readDefinition(name, new Map(settings));
    const { returning, uncopied, marks, advice } = await withSource(this.#dependencies, definition, async (source) => {
      await requireSettings(definition, source);
      const unmatched = await describeUnmatchedNames(requested, source);
      const failback = await requireReturning(this.#dependencies, definition, source, mayTruncate);
      // The operator may have deleted every topic of a failback here, so that all are copied again.
      const rules = mayTruncate
        ? await adoptRules(definition, source, this.#dependencies)
        : keepRules(definition, this.#dependencies);
      const kinds = mayTruncate ? await adoptKinds(this.#dependencies, definition, source) : undefined;
      for (const [key, value] of kinds?.settings ?? []) settings.set(key, value);
      const failedBack = failback.returning.map(({ topic }) => topic);
      const surplus = mayTruncate ? await findSurplus(source, definition, failedBack, this.#dependencies) : [];
      return {
        ...failback,
        marks: rules.marks,
        advice: [...unmatched, ...surplus, rules.warning, ...(kinds?.advice ?? [])].filter(Boolean),
      };
    });
    if (marks.length > 0) settings.set(copiedRulesKey, marks.join(','));
    // The checks of the source cluster can take long.
    requireUnchanged(await store.read({ barrier: true }), returning);
    this.#requireUnused(name);
    const commands = withParts(returnCommands(name, returning, store.state), store.state, definition, inherited);
    await store.batch({ commands: [creationCommand(name, settings), ...commands.slice(0, maxAtomicTopics)] });
    const refusals = await submitEach(this.#dependencies, commands.slice(maxAtomicTopics));
    const problems = refusals.flatMap((one) => one?.message ?? []);
    if (problems.length === 0) return { uncopied, advice };
    throw new Refusal('INVALID_REQUEST', `${nameSome(problems)}; stop the mirror ${name}, and create it again`);
  }

  /** The settings of a new mirror. @throws Refusal */
  #resolveNew(name: string, given: ConfigValues): Map<string, string> {
    const settings = this.#resolve(new Map(), given);
    const problem = definitionProblem(name, settings);
    if (problem !== undefined) throw new Refusal('INVALID_REQUEST', problem);
    return settings;
  }

  /** The settings that a request changes. @throws Refusal */
  #resolve(before: ConfigValues, given: ConfigValues): Map<string, string> {
    const problem = partsProblem(before, given);
    if (problem !== undefined) throw new Refusal('INVALID_REQUEST', problem);
    const settings = resolveParts(before, given);
    if (
      readDefinition('', settings).also.includes('all') &&
      metadataLevel(this.#dependencies.store.state) < conditionsFromLevel
    )
      throw new Refusal(
        'UNSUPPORTED_VERSION',
        `--all needs metadata level ${conditionsFromLevel}; finish the upgrade of this cluster first`,
      );
    return settings;
  }

  #requireUnused(name: string): void {
    if (this.#dependencies.store.state.resourceConfigs.mirror.has(name))
      throw new Refusal('INVALID_REQUEST', `there is a mirror ${name} already`);
  }

  /** Changes how the source cluster is reached, and what is copied. @returns warnings */
  async #alter(before: MirrorDefinition, requested: ConfigValues): Promise<readonly string[]> {
    const { name } = before;
    const given = this.#resolve(before.settings, requested);
    const settings = new Map([...before.settings, ...given]);
    // A removed password must not be used for the check of the new address.
    for (const [key, value] of given) if (value === '') settings.delete(key);
    const own = new Map([...settings].filter(([key]) => given.has(key) || !isMarksKey(key)));
    const problem = definitionProblem(name, own) ?? secretsProblem(before.settings, given);
    if (problem !== undefined) throw new Refusal('INVALID_REQUEST', problem);
    const definition = readDefinition(name, settings);
    const { identity, unmatched } = await withSource(this.#dependencies, definition, async (source) => {
      await requireSettings(definition, source, createTopicFilter(before.topics));
      await requireAbsent(this.#dependencies, before, definition, source);
      return { identity: source.identity, unmatched: await describeUnmatchedNames(requested, source) };
    });
    const changed = new Map(given);
    for (const [key, value] of (await this.#findLatest(name)).settings) {
      const marks = isMarksKey(key) ? value.split(',') : [];
      // By giving the address, the operator accepts the cluster that is there now.
      if (given.has(mirrorSettings.from) && isOtherSource(identity, new Set(marks)))
        changed.set(key, marks.filter((mark) => !isSourceMark(mark)).join(','));
    }
    await this.#dependencies.store.configureResource(changeCommand(before, changesOf(before.settings, changed)));
    const dropped = before.also.filter((part) => !definition.also.includes(part));
    const notice =
      dropped.length > 0 &&
      requested.has(mirrorSettings.also) &&
      `it no longer copies ${dropped.join(' and ')}, which --also does not name`;
    const kept = before.also.includes('acls') ? '' : keepRules(definition, this.#dependencies).warning;
    return [notice, ...unmatched, kept].flatMap((line) => line || []);
  }

  async #setState(mirror: MirrorDefinition, value: MirrorState): Promise<void> {
    const { name, state } = mirror;
    if (state === 'stopping')
      throw new Refusal('INVALID_REQUEST', `${name} is being stopped; repeat "streambus mirror stop ${name}"`);
    await this.#dependencies.store.configureResource(stateCommand(mirror, value));
  }

  /** Ends the copy of topics, or of all with the mirror itself. */
  async #stop(mirror: MirrorDefinition, request: MirrorRequest, version: number): Promise<Outcome> {
    const { store, topicsOf } = this.#dependencies;
    const isWanted = request.topics.length === 0 ? () => true : createTopicFilter(request.topics.join(','));
    const onLoss = (losses: readonly string[]): void => this.#losses.record(mirror.name, losses);
    const result = await stopTopics(this.#dependencies, mirror, { ...request, onLoss });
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
    const state = isStopped ? 'stopping' : (now?.state ?? mirror.state);
    const partitions = [...stopped, ...described.partitions];
    return { mirrors: [{ ...described, state, partitions, isStopped, isCatchingUp }], advice: result.advice ?? [] };
  }
}

/** Describes a mirror with all partitions of these topics, including partitions that no leader has reported. */
function describeMirror(
  mirror: MirrorDefinition,
  own: readonly Topic[],
  report: MirrorReport & Partial<Verdict>,
): DescribedMirror {
  const known = new Map(report.partitions.map((partition) => [nameOf(partition), partition]));
  const partitions = own.flatMap((topic) =>
    topic.partitions.map((_, index) => known.get(`${topic.name}-${index}`) ?? unknownPartition(topic, index)),
  );
  const { name, from, topics, groups, state } = mirror;
  const { problem, missing, completeUntilMs = -1 } = report;
  const verdict = { missing: missing ? [...missing] : null, completeUntilMs, isStopped: false, isCatchingUp: false };
  return { name, from, topics, groups, state, problem, partitions, ...verdict };
}

function unknownPartition({ name }: Topic, partition: number): DescribedPartition {
  const problem = 'its leader does not respond';
  return {
    topic: name,
    partition,
    state: 'unknown',
    endOffset: -1,
    sourceEndOffset: -1,
    lagMs: -1,
    completeUntilMs: -1,
    problem,
  };
}
