import { schemasTopicName } from '@streambus/kafka';
import { Violation } from '../../invariants/invariant.ts';
import { deleteOwnItems } from '../clients/administrator.ts';
import { insist, streambus, trueSuccess } from '../clients/command.ts';
import type { Program } from '../clients/program.ts';
import { absent, insistOnReading, readPartition } from '../clients/read-partition.ts';
import { requireSchedule } from '../clients/schedules.ts';
import { checkSchemas } from '../clients/schemas.ts';
import { describe, lackedBy, type Reading } from '../model/check-reading.ts';
import { type Items, itemsOf } from '../model/item-history.ts';
import type { Topic } from '../model/ledger.ts';
import type { Moment } from '../model/moment.ts';
import { chance } from '../setup/product-traits.ts';
import type { Site } from '../stage/site.ts';
import { adoptCopy, type Copy, copiesAll, withoutOwnDeliveries } from './adopt-copy.ts';
import { deleteTopic } from './topic-actions.ts';

/** Runs the mirror between the two clusters, and checks what its commands report. */
export class MirrorOperator {
  state: 'none' | 'running' | 'stopped' = 'none';
  readonly #program: Program;
  #source: Site;
  #target: Site;
  #name = 'forth';
  /** The users, ACLs, quotas and settings that the target had when its mirror was created. */
  #ownItems: Items = new Map();

  constructor(program: Program, source: Site, target: Site) {
    this.#program = program;
    this.#source = source;
    this.#target = target;
  }

  get isReversed(): boolean {
    return this.#name === 'back';
  }

  async create(): Promise<void> {
    const hasSchemas = this.#program.stage.traits.features.has('schemas');
    const parts = copiesAll(this.#program)
      ? '--all'
      : `--topics * --groups * --settings${hasSchemas ? ' --schemas' : ''}`;
    const line = this.#line(
      'create',
      `--from ${this.#source.bootstrap} ${parts}${this.isReversed ? ' --truncate' : ''}`,
    );
    while (!this.#exists) {
      const { exitCode, stdout, stderr } = await streambus(this.#program, line);
      if (exitCode === 0) break;
      await this.#deleteAsAdvised(`${stdout}${stderr}`);
      await this.#program.sleep(1000);
    }
    this.state = 'running';
  }

  /** Pauses the mirror for a while. The mistake of stopping it meanwhile is left to chance. */
  async pause(): Promise<void> {
    const program = this.#program;
    await streambus(program, this.#line('pause'));
    await program.think(4);
    if (program.stage.traits.actions.has('stop a mirror') && chance(program.random, 20)) await this.stop();
    else await insist(program, this.#line('resume'));
  }

  /** Pauses the mirror until it is stopped, so that the source's next changes are lost. */
  async cutOff(): Promise<void> {
    await insist(this.#program, this.#line('pause'));
  }

  /** Checks a success of the command. @returns whether everything is copied that can be */
  async status(): Promise<boolean> {
    const began = this.#program.ledger.now;
    const { exitCode, stdout } = await streambus(this.#program, this.#line('status'));
    if (exitCode === 0) await this.#requireCopied('mirror status', this.#copies(), began, false);
    if (exitCode === 0) return true;
    if (this.isReversed) await deleteOwnItems(this.#program, this.#target, stdout);
    // The failback itself may have appended the markers of transactions.
    await this.#deleteAsAdvised(stdout.match(/^.*cannot be truncated.*$/gm)?.join('\n') ?? '');
    // Until its truncation, a topic that fails back still has its own records.
    if (stdout.includes(' returning ')) return false;
    // After a clock jump, compaction can remove tombstones at once.
    // Deletions are not copied, so in a failback the source can have records that the target has deleted.
    // The target can also have offsets of a group that were never copied, or have expired in the source.
    const isNamed = /may have missed tombstones|and has none in the source cluster/.test(stdout);
    // If the first mirror ended before it had copied them, the target keeps its schedules and delayed records.
    const keepsOwn = this.isReversed && /were deleted here|delayed records of its own here/.test(stdout);
    if (isNamed || keepsOwn) return (await this.#findUncopied(this.#copies(), began, false)) === undefined;
    if (!/before they were copied|were deleted here/.test(stdout)) return false;
    // Records that were deleted in time stay missing for good, also if only the copy has applied a short retention.
    // The copy is finished when it has all others.
    const { ledger } = this.#program;
    const hasDeleted = (topic: Topic): boolean =>
      [...topic.records.values()].some((one) => ledger.isDeletable(topic, one));
    const mayLack = ledger.topics.some((topic) => topic.deletableBelow.some(Boolean) || hasDeleted(topic));
    return mayLack && (await this.#findUncopied(this.#copies(), began, false)) === undefined;
  }

  /** Waits until everything is copied. As the manual says, it deletes the copies of deleted topics. */
  async catchUp(): Promise<void> {
    for (const copy of this.#copies()) if (copy.source.state === 'gone') await deleteTopic(this.#program, copy);
    while (!(await this.status())) await this.#program.sleep(2000);
  }

  /** Moves the applications to the target cluster, with or without accepting a loss. */
  async stop(): Promise<void> {
    const program = this.#program;
    const { ledger, stage, random } = program;
    const leave = (): void => {
      for (const topic of ledger.of(this.#source)) topic.state = 'left';
    };
    // An operator may forget to stop the applications first.
    if (chance(random, 70)) leave();
    const began = ledger.now;
    const copies = new Map<string, Copy>();
    const look = (): boolean => {
      for (const copy of this.#copies()) copies.set(copy.topicId, copy);
      return this.#exists;
    };
    let isComplete = false;
    let report = '';
    let isReportLost = false;
    // A stop can go on after its command has failed.
    const stopWatching = this.#target.onMetadata(look);
    for (let isForced = chance(random, 30); look(); isForced = true) {
      const { exitCode, stdout, stderr } = await streambus(
        program,
        this.#line('stop', isForced ? '--accept-loss' : ''),
      );
      isComplete = (exitCode === 0 && !isForced) || stdout.includes('all records were copied');
      report += stdout + stderr;
      isReportLost ||= isForced && stderr.includes('the command may have taken effect');
      if (exitCode !== 0) await program.sleep(1000);
    }
    stopWatching();
    leave();
    this.state = 'stopped';
    stage.count(isComplete ? 'mirror stops complete' : 'mirror stops incomplete');
    // The target distrusts runs from more than a minute ahead of its clock, because producers can forge them.
    const skewMs = stage.maxBehindMs + stage.latestWallMs - stage.wallMs;
    if (!isComplete && skewMs > 60_000) ledger.mayRepeatRunsUntilMs = stage.latestWallMs;
    if (isComplete) await this.#requireCopied('mirror stop', [...copies.values()], began, true);
    const logged = this.#target.loggedLosses.splice(0);
    requireLogged(report, logged);
    // Only the log then says which topics of a failback were never truncated, and the manual tells operators to read it.
    if (isReportLost && this.isReversed && !isComplete) report += logged.join('\n');
    for (const copy of copies.values()) await adoptCopy(program, copy, report, isComplete ? began : undefined);
    // Without a copied topic, the target is a new cluster: no record brings an id there.
    if (ledger.of(this.#target).length === 0) ledger.usedSchemaIds.clear();
    this.#moveHome(isComplete ? began : undefined);
  }

  /** @param copiedUntil - the target has everything that is older */
  #moveHome(copiedUntil: Moment | undefined): void {
    const { ledger } = this.#program;
    const copied = [...ledger.schemas.values()].map(({ stored }) => stored);
    for (const stored of copiesAll(this.#program) ? [...copied, ledger.scheduled] : copied) {
      const since = stored.get(this.#source);
      if (since !== undefined && since.us < (copiedUntil?.us ?? 0)) stored.set(this.#target, ledger.now);
    }
    ledger.home = this.#target;
  }

  /** Lets the first cluster follow the second one, which removes what was never copied. */
  async reverse(): Promise<void> {
    const program = this.#program;
    // A topic whose deletion is still pending can be followed too, which truncates its original.
    const adopted = program.ledger.topics.filter(
      ({ site, state, topicId }) =>
        site === this.#target && (state !== 'gone' || site.metadata?.topicNamesById.has(topicId) === true),
    );
    for (const topic of program.ledger.of(this.#source)) {
      if (adopted.some(({ handled }) => handled === topic.handled)) topic.state = 'gone';
    }
    for (const { stored } of program.ledger.schemas.values()) stored.delete(this.#source);
    // It follows the schedule of the other cluster, or loses its own with the topic.
    program.ledger.scheduled.delete(this.#source);
    this.#ownItems = itemsOf(this.#source);
    [this.#source, this.#target, this.#name] = [this.#target, this.#source, 'back'];
    await this.create();
  }

  /** A failback advises this for a topic that cannot be truncated, has grown, or only shares its name with a copy. */
  async #deleteAsAdvised(report: string): Promise<void> {
    const program = this.#program;
    const site = this.#target;
    const advice = report
      .split('\n')
      .filter((line) => this.isReversed && /delete (it|the topic) here|topics delete/.test(line));
    for (const { name, topicId } of [...(site.metadata?.topics.values() ?? [])]) {
      if (!advice.some((line) => new RegExp(` ${name}[ :-]`).test(line))) continue;
      for (const topic of program.ledger.topics) if (topic.topicId === topicId) topic.state = 'gone';
      if (name === schemasTopicName)
        await insist(program, `cluster settings --set delete.schemas.topic.enable=true --bootstrap ${site.bootstrap}`);
      await deleteTopic(program, { site, name, topicId });
    }
  }

  get #exists(): boolean {
    return this.#target.metadata?.resourceConfigs.mirror.has(this.#name) === true;
  }

  #line(action: string, options = ''): string {
    return `mirror ${action} ${this.#name} --bootstrap ${this.#target.bootstrap} ${options}`.trim();
  }

  #copies(): readonly Copy[] {
    const site = this.#target;
    return [...(site.metadata?.topics.values() ?? [])].flatMap(({ name, topicId, configs, partitions }) => {
      const sourceId = configs.has('mirror.name') ? configs.get('streambus.mirror.topic.id') : undefined;
      const source = this.#program.ledger.topics.findLast((topic) => topic.topicId === sourceId);
      return source === undefined ? [] : [{ site, name, topicId, source, partitions: partitions.length }];
    });
  }

  /** Checks the claim that the target cluster has everything that was committed when a command began. */
  async #requireCopied(command: string, copies: readonly Copy[], began: Moment, isStopped: boolean): Promise<void> {
    const uncopied = await this.#findUncopied(copies, began, isStopped);
    if (uncopied !== undefined) throw new Violation(trueSuccess, `${command} succeeded, and ${uncopied}`);
    const program = this.#program;
    const isDue = ({ us }: Moment): boolean => us < began.us;
    await checkSchemas(program, this.#target, this.#source, isDue);
    if (!copiesAll(this.#program)) return;
    program.ledger.itemsOf(this.#source).check(`${command} succeeded`, this.#target, isDue, this.#ownItems);
    const scheduled = program.ledger.scheduled.get(this.#source);
    if (scheduled !== undefined && isDue(scheduled))
      await requireSchedule(program, `${command} succeeded`, this.#target);
  }

  async #findUncopied(copies: readonly Copy[], began: Moment, isStopped: boolean): Promise<string | undefined> {
    const { ledger } = this.#program;
    for (const source of ledger.of(this.#source)) {
      const copy = copies.find((one) => one.source === source);
      for (let partition = 0; partition < source.partitions; partition++) {
        const reading = await this.#readCopy(source, copy, partition, isStopped);
        if (reading === undefined || source.state === 'gone') continue;
        const lacked = lackedBy(
          ledger,
          source,
          withoutOwnDeliveries(this.#program, source, reading),
          (record, since) => {
            const { offset = Number.POSITIVE_INFINITY } = record;
            // The audit waits for them after the stop.
            if (record.isDelayed && copiesAll(this.#program)) return false;
            // While the mirror runs, what is copied may wait behind a transaction that began later.
            const mayWait = reading.endOffset < reading.highWatermark && offset >= reading.endOffset;
            return since.us < began.us && !mayWait;
          },
        );
        if (lacked.length > 0) return `${reading.label} lacks ${describe(lacked)}`;
      }
    }
    return undefined;
  }

  /** A partition that the target cluster lacks is an empty one. */
  async #readCopy(
    source: Topic,
    copy: Copy | undefined,
    partition: number,
    isStopped: boolean,
  ): Promise<Reading | undefined> {
    const program = this.#program;
    if (copy === undefined || partition >= copy.partitions)
      return absent(program, this.#target, source.name, partition);
    const isWanted = (): boolean => source.state !== 'gone';
    if (isStopped) return await insistOnReading(program, { ...copy, partition }, isWanted);
    for (; isWanted(); await program.sleep(1000)) {
      const reading = await readPartition(program, { ...copy, partition });
      if (typeof reading !== 'string') return reading;
      program.note(reading);
    }
    return undefined;
  }
}

/** Few stops lose their response, so the log is compared with the responses that arrive. */
function requireLogged(report: string, logged: readonly string[]): void {
  if (logged.length === 0 && /partitions of mirror \w+ with a loss/.test(report))
    throw new Violation('Every Loss Is Named', `no broker has logged the losses of: ${report}`);
}
