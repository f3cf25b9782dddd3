import { Violation } from '../../invariants/invariant.ts';
import type { Program } from '../clients/program.ts';
import { absent, insistOnReading, type PartitionName, readPartition } from '../clients/read-partition.ts';
import { checkSchemas } from '../clients/schemas.ts';
import { describe, lackedBy, type Reading, recordsStay, seeAll } from '../model/check-reading.ts';
import { idOf, type Moment, promisedSince, type Topic, unacknowledgedIn } from '../model/ledger.ts';
import { chance } from '../setup/product-traits.ts';
import type { Site } from '../stage/site.ts';
import { insist, streambus, trueSuccess } from './command.ts';
import { deleteTopic } from './topic-actions.ts';

/** A topic of a mirror's target cluster, and what it is a copy of. */
interface Copy extends Omit<PartitionName, 'partition'> {
  readonly source: Topic;
  readonly partitions: number;
}

/** Runs the mirror between the two clusters, and checks what its commands report. */
export class MirrorOperator {
  state: 'none' | 'running' | 'stopped' = 'none';
  readonly #program: Program;
  #source: Site;
  #target: Site;
  #name = 'forth';

  constructor(program: Program, source: Site, target: Site) {
    this.#program = program;
    this.#source = source;
    this.#target = target;
  }

  get isReversed(): boolean {
    return this.#name === 'back';
  }

  async create(): Promise<void> {
    const hasSchemas = this.#program.stage.traits.features.has('schemas') && !this.isReversed;
    const more = ` --also settings${hasSchemas ? ',schemas' : ''}${this.isReversed ? ' --truncate' : ''}`;
    const line = this.#line('create', `--from ${this.#source.bootstrap} --topics * --groups *${more}`);
    while (!this.#exists) {
      const { exitCode, stderr } = await streambus(this.#program, line);
      if (exitCode === 0) break;
      // The command advises this for a topic that has grown since it was copied, or only shares its name with a copy.
      const named = [...(this.#target.metadata?.topics.values() ?? [])].filter(({ name }) =>
        stderr.includes(` ${name} `),
      );
      for (const { name, topicId } of this.isReversed && /delete (it|the topic) here/.test(stderr) ? named : []) {
        for (const topic of this.#program.ledger.topics) if (topic.topicId === topicId) topic.state = 'gone';
        await deleteTopic(this.#program, { site: this.#target, name, topicId });
      }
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

  /** Checks a success of the command. @returns whether everything is copied that can be */
  async status(): Promise<boolean> {
    const began = this.#program.ledger.now;
    const { exitCode, stdout } = await streambus(this.#program, this.#line('status'));
    if (exitCode === 0) await this.#requireCopied('mirror status', this.#copies(), began, false);
    if (exitCode === 0) return true;
    // Until its truncation, a topic that fails back still has its own records.
    if (stdout.includes(' returning ')) return false;
    // After a clock jump, compaction can remove tombstones at once.
    // Deletions are not copied, so in a failback the source can have records that the target has deleted.
    if (stdout.includes('may have missed tombstones') || (this.isReversed && stdout.includes('were deleted here')))
      return (await this.#findUncopied(this.#copies(), began, false)) === undefined;
    if (!/before they were copied|were deleted here/.test(stdout)) return false;
    // Records that were deleted in time stay missing for good, also if only the copy has applied a short retention.
    // The copy is finished when it has all others.
    const { ledger } = this.#program;
    const hasDeleted = (topic: Topic): boolean =>
      [...topic.records.values()].some((one) => ledger.isDeletable(topic, one));
    const mayLack = ledger.topics.some((topic) => topic.deletableBelow.some(Boolean) || hasDeleted(topic));
    return mayLack && (await this.#findUncopied(this.#copies(), began, false)) === undefined;
  }

  /** The manual's remedy for a topic that was deleted in the source cluster: delete its copy. */
  async deleteOrphans(): Promise<void> {
    for (const copy of this.#copies()) if (copy.source.state === 'gone') await deleteTopic(this.#program, copy);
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
    for (let isForced = chance(random, 30); look(); isForced = true) {
      const watch = this.#target.onMetadata(look);
      const { exitCode, stdout, stderr } = await streambus(
        program,
        this.#line('stop', isForced ? '--accept-loss' : ''),
      );
      watch();
      isComplete = (exitCode === 0 && !isForced) || stdout.includes('all records were copied');
      report += stdout + stderr;
      if (exitCode !== 0) await program.sleep(1000);
    }
    leave();
    this.state = 'stopped';
    stage.count(isComplete ? 'mirror stops complete' : 'mirror stops incomplete');
    if (isComplete) await this.#requireCopied('mirror stop', [...copies.values()], began, true);
    for (const copy of copies.values()) await this.#adopt(copy, report);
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
    [this.#source, this.#target, this.#name] = [this.#target, this.#source, 'back'];
    await this.create();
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
    if (!this.isReversed) await checkSchemas(this.#program, this.#target, ({ us }) => us < began.us);
  }

  async #findUncopied(copies: readonly Copy[], began: Moment, isStopped: boolean): Promise<string | undefined> {
    const { ledger } = this.#program;
    for (const source of ledger.of(this.#source)) {
      const copy = copies.find((one) => one.source === source);
      for (let partition = 0; partition < source.partitions; partition++) {
        const reading = await this.#readCopy(source, copy, partition, isStopped);
        if (reading === undefined || source.state === 'gone') continue;
        const lacked = lackedBy(ledger, source, reading, ({ offset = Number.POSITIVE_INFINITY }, since) => {
          // While the mirror runs, what is copied may wait behind a transaction that began later.
          const mayWait = reading.endOffset < reading.highWatermark && offset >= reading.endOffset;
          return since.us < began.us && !mayWait;
        });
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

  /** Makes a stopped copy a topic of its own, with the records that it has. @param report - what the commands have printed */
  async #adopt(copy: Copy, report: string): Promise<void> {
    const program = this.#program;
    const { site, name, topicId, source, partitions } = copy;
    // It was not truncated, so it is no copy.
    if (report.includes(`${name}: its failback has not begun`)) return await deleteTopic(program, copy);
    // The copy has taken the place of an original, whose producers may still retry.
    const originals = program.ledger.topics.filter((one) => one.site === site && one.name === name);
    for (const [id, record] of originals.flatMap(unacknowledgedIn)) source.strays.set(id, record);
    const topic: Topic = {
      ...source,
      site,
      topicId,
      partitions,
      records: new Map(),
      strays: new Map(source.strays),
      deletableBelow: [],
      deletedBelow: [],
      state: 'used',
      adopted: program.ledger.now,
    };
    for (let partition = 0; partition < partitions; partition++) {
      const reading = await insistOnReading(program, { ...copy, partition }, () => source.state !== 'gone');
      if (reading === undefined || source.state === 'gone') return await deleteTopic(program, copy);
      for (const record of seeAll(program.ledger, source, reading)) topic.records.set(record.id, record);
      topic.deletableBelow[partition] = reading.startOffset;
      // A source that follows this copy later keeps what the copy has missed below its end, and its waiting records.
      for (const [id, record] of source.records) {
        const isKept = record.isDelayed || (record.offset ?? reading.endOffset) < reading.endOffset;
        if (record.partition === partition && isKept && !topic.records.has(id)) topic.strays.set(id, record);
      }
      const aborted = reading.hidden.flatMap(({ key, value }) => source.records.get(idOf(key, value)) ?? []);
      const lost = aborted.filter((record) => promisedSince(record) !== undefined);
      if (lost.length > 0 && !(report.includes(name) && report.includes('is unknown, so a stop aborts'))) {
        throw new Violation(
          recordsStay,
          `mirror stop has aborted ${describe(lost)} in ${reading.label}, which are committed`,
        );
      }
    }
    program.ledger.topics.push(topic);
  }
}
