import type { MetadataState } from '@streambus/metadata';
import type { Member } from '../cluster/member.ts';
import { restore } from '../disk/damage.ts';
import { Violation } from '../invariants/invariant.ts';
import { insist } from '../product/clients/command.ts';
import { Program } from '../product/clients/program.ts';
import { findTrouble } from '../product/run/audit.ts';
import type { Site } from '../product/stage/site.ts';
import { pick } from '../setup/pick.ts';
import { AcknowledgedRecords, type Target } from './acknowledged-records.ts';
import { type PrintedReport, recoverSurvivor } from './recover-survivor.ts';
import type { RecoveryTraits } from './recovery-traits.ts';

/** What was true when the majority was lost. No broker that survives knows all of it. */
interface Truth {
  readonly metadata: MetadataState | undefined;
  readonly commit: number;
  /** The term of the entry at `commit`. */
  readonly commitTerm: number;
}

const topics = { full: 2, thin: 3 } as const;
const targets: readonly Target[] = Object.entries(topics).flatMap(([name, count]) =>
  Array.from({ length: count }, (_, partition) => ({ name, partition })),
);

/** An operator who loses all brokers but one under load, and follows the manual. */
export class LostMajority {
  readonly #program: Program;
  readonly #traits: RecoveryTraits;
  readonly #site: Site;
  readonly #survivor: Member;
  readonly #others: readonly Member[];
  readonly #records: AcknowledgedRecords;

  constructor(program: Program, traits: RecoveryTraits) {
    this.#program = program;
    this.#traits = traits;
    [this.#site] = program.stage.sites;
    this.#survivor = this.#site.cluster.member(traits.survivorId);
    this.#others = this.#site.members.filter((member) => member !== this.#survivor);
    this.#records = new AcknowledgedRecords(this.#site);
  }

  async run(): Promise<void> {
    const program = this.#program;
    await this.#createTopics();
    this.#startProducer();
    await program.sleep(300 + program.random.below(500));
    const truth = await this.#loseOthers();
    const report = await recoverSurvivor(program, this.#survivor);
    this.#records.phase = 'recovered';
    this.#survivor.boot();
    await this.#until(() => (this.#survivor.serves ? undefined : 'the survivor is not ready'));
    this.#checkEpochs(truth);
    // With a producer id from before the loss, the records of a new producer would be dropped as duplicates.
    await this.#sendToAll();
    if (this.#traits.oldBrokersReturn) await this.#returnOldBrokers();
    await this.#addNewBrokers();
    if (this.#traits.losesSurvivor) await this.#loseSurvivor();
    for (const target of targets) await this.#audit(target, report, truth);
  }

  async #until(problem: () => string | undefined): Promise<void> {
    for (let found = problem(); found !== undefined; found = problem()) {
      this.#program.doing = found;
      await this.#program.sleep(50);
    }
  }

  #command(line: string, isDone?: () => boolean): Promise<void> {
    return insist(this.#program, `${line} --bootstrap ${this.#survivor.machine.host}:9092`, isDone);
  }

  async #createTopics(): Promise<void> {
    const site = this.#site;
    site.cluster.boot();
    await this.#until(() => findTrouble(site));
    for (const [name, partitions] of Object.entries(topics)) {
      const replicas = name === 'full' ? 3 : pick(this.#program.random, [1, 2]);
      const settings = `--partitions ${partitions} --replicas ${replicas} --config min.insync.replicas=${Math.max(1, replicas - 1)}`;
      await this.#command(`topics create ${name} ${settings}`, () => site.metadata?.topics.has(name) === true);
    }
    await this.#until(() => findTrouble(site));
  }

  /** It keeps running through the recovery. Each partition has its own loop, so that an offline one holds up no other. */
  #startProducer(): void {
    const { stage, ledger } = this.#program;
    new Program(stage, ledger, 'producer').start(async (producer) => {
      const loops = targets.map(async (target) => {
        for (; ; await producer.think(this.#records.phase === 'recovered' ? 4 : 1))
          await this.#records.send(producer, target);
      });
      await Promise.all(loops);
    });
  }

  async #sendToAll(): Promise<void> {
    const sending = targets.map(async (target) => {
      while (!(await this.#records.send(this.#program, target))) await this.#program.sleep(200);
    });
    await Promise.all(sending);
  }

  async #loseOthers(): Promise<Truth> {
    const { stage, random } = this.#program;
    const { survivorState } = this.#traits;
    const survivor = this.#survivor;
    const ways = this.#others.flatMap(
      ({ machine }) =>
        [
          [machine, survivor.machine],
          [survivor.machine, machine],
        ] as const,
    );
    const delayLinks = (delayMs: number): void => {
      for (const way of ways) stage.network.link(...way).delayUs = delayMs * 1000;
    };
    const anyLoss = () => pick(random, ['none', 'unsynced'] as const);
    this.#records.phase = 'survivor in trouble';
    if (survivorState === 'survivor cut off') for (const way of ways) stage.network.cut(...way);
    if (survivorState === 'survivor lagging') delayLinks(pick(random, [100, 400, 900]));
    if (survivorState === 'survivor stopped' || survivorState === 'survivor catching up') survivor.kill(anyLoss());
    if (survivorState !== 'survivor healthy') await this.#program.sleep(random.below(3500));
    if (survivorState === 'survivor catching up') {
      // It gets the metadata several round trips before it gets records.
      delayLinks(40);
      survivor.boot();
      await this.#until(() => (survivor.life?.hasMetadata === true ? undefined : 'the survivor has no metadata'));
      await this.#program.sleep(random.below(300));
    }
    const lives = this.#site.members.flatMap(({ life }) => (life?.hasMetadata === true ? [life] : []));
    const commit = Math.max(...lives.map(({ node }) => node.status().commit));
    const commitTerm = Math.max(...lives.map(({ watch }) => (watch.commit < commit ? 0 : (watch.termAt(commit) ?? 0))));
    for (const member of this.#others) member.kill('unsynced');
    await this.#program.sleep(random.below(500));
    survivor.kill(anyLoss());
    // Responses of the lost brokers may still be on their way.
    await this.#program.sleep(100);
    if (survivorState === 'survivor cut off') for (const way of ways) stage.network.mend(...way);
    delayLinks(stage.traits.linkMs);
    for (const way of ways) stage.network.clear(...way);
    return { metadata: this.#site.metadata, commit, commitTerm };
  }

  #checkEpochs({ metadata }: Truth): void {
    const subject = this.#survivor.life?.subject;
    const recovered = subject?.type === 'brokers' ? subject.services?.store.state : undefined;
    for (const { name, partition } of targets) {
      const [before = 0, after = 0] = [metadata, recovered].map(
        (state) => state?.topics.get(name)?.partitions[partition]?.leaderEpoch,
      );
      if (after > before) continue;
      throw new Violation(
        'One Leader in an Epoch',
        `${name}-${partition} had leader epoch ${before}, and has ${after}`,
      );
    }
  }

  /** Together they are a majority of the old quorum. The producer would believe them. */
  async #returnOldBrokers(): Promise<void> {
    const site = this.#site;
    site.isMisconfigured = true;
    site.failures.clear();
    for (const member of this.#others) member.boot();
    const isTold = ({ id }: Member): boolean =>
      site.failures.get(id)?.message.includes('was recovered without') === true;
    await this.#until(() => {
      const serving = this.#others.find(({ serves }) => serves);
      if (serving !== undefined) throw new Violation('Old Brokers Stay Out', `${serving.name} serves clients`);
      return this.#others.every(isTold) ? undefined : 'an old broker was not told of the recovery';
    });
    for (const member of this.#others) member.kill('none');
    site.isMisconfigured = false;
    this.#program.stage.count('old brokers told', this.#others.length);
  }

  /** They get the ids and addresses of lost ones. */
  async #addNewBrokers(): Promise<void> {
    const site = this.#site;
    for (const member of this.#others.slice(2)) member.isLost = true;
    for (const member of this.#others.slice(0, 2)) {
      await member.disk.instantly((disk) => restore(disk, '/data', []));
      site.letJoin(member, this.#survivor);
      member.boot();
    }
    await this.#until(() => findTrouble(site));
    await this.#command('cluster reassign --replicas 3 --wait');
    for (const { name, partition } of targets) {
      const replicas = site.metadata?.topics.get(name)?.partitions[partition]?.isr;
      if (replicas?.length !== 3)
        throw new Violation('Success Is True', `${name}-${partition} is in sync on ${replicas}`);
    }
  }

  async #loseSurvivor(): Promise<void> {
    const hasVote = ({ life }: Member): boolean => life?.node.status().members.voters.length === 3;
    await this.#until(() => (this.#site.members.every(hasVote) ? undefined : 'the new brokers do not vote'));
    this.#survivor.kill('none');
    this.#survivor.isLost = true;
    await this.#until(() => findTrouble(this.#site));
    this.#program.stage.count('survivors lost later');
  }

  async #audit(target: Target, report: PrintedReport, truth: Truth): Promise<void> {
    const { stage } = this.#program;
    const { name, partition } = target;
    const missing = await this.#records.findMissing(this.#program, target);
    const condition = report.topics.find((topic) => topic.name === name)?.partitions[partition];
    const fail = (invariant: string, records: typeof missing): void => {
      const texts = records.map(({ value, offset, phase }) => `${value} at ${offset} (${phase})`);
      if (texts.length > 0)
        throw new Violation(
          invariant,
          `${name}-${partition} was reported as ${condition}, and lacks ${texts.join(', ')}`,
        );
    };
    const replicas = truth.metadata?.topics.get(name)?.partitions[partition]?.replicas ?? [];
    const hadReplica = replicas.some((id) => this.#site.cluster.member(id) === this.#survivor);
    fail(
      'Acknowledged Records Stay',
      missing.filter(({ phase }) => phase === 'recovered' || (hadReplica && phase === 'all in sync')),
    );
    // A leader that is cut off keeps appending, so a stale log can be as long as the committed one.
    const isStale = report.lastTerm < truth.commitTerm || report.lastIndex < truth.commit;
    if (condition !== undefined && condition !== 'in-sync') {
      if (missing.length > 0) stage.count('losses named by partition');
    } else if (hadReplica && isStale) {
      // The command says that every partition may lack records in this case, which the survivor cannot detect.
      if (missing.length > 0) stage.count('losses of a stale survivor');
    } else {
      fail('Every Loss Is Named', missing);
      stage.count('partitions proven complete');
    }
  }
}
