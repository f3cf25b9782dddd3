import { Violation } from '../../invariants/invariant.ts';
import { pick } from '../../setup/pick.ts';
import { type CommandResult, insist, streambus, trueSuccess } from '../clients/command.ts';
import { sendOne } from '../clients/producers.ts';
import type { Program } from '../clients/program.ts';
import { copiesComplete } from '../model/item-history.ts';
import type { Site } from '../stage/site.ts';
import { firstLocation } from '../stage/stage.ts';
import { checkRestored, type RestoreClaims } from './check-restored.ts';
import { deleteTopic } from './topic-actions.ts';

/** Looks after the backup of the first cluster, and checks what its commands report. */
export class BackupOperator {
  readonly #program: Program;
  readonly #site: Site;
  #location: string = firstLocation;
  /** `backup status` has reported that everything acknowledged before this time is saved. */
  #savedUs = 0;

  constructor(program: Program) {
    this.#program = program;
    [this.#site] = program.stage.sites;
  }

  /** @returns whether it reports that everything is saved that was acknowledged before this time */
  async status(sinceUs = 0): Promise<boolean> {
    const { us } = this.#program.ledger.now;
    const { exitCode, stdout } = await streambus(
      this.#program,
      `backup status --json --bootstrap ${this.#site.bootstrap}`,
    );
    if (exitCode !== 0) return false;
    const brokers = JSON.parse(stdout) as readonly { readonly lagMs: number | null }[];
    const lagMs = Math.max(...brokers.map((broker) => broker.lagMs ?? Number.POSITIVE_INFINITY));
    // The lag is rounded to milliseconds.
    this.#savedUs = Math.max(this.#savedUs, us - (lagMs + 1) * 1000);
    return this.#savedUs >= sinceUs;
  }

  /** Runs the brokers without a backup for a while: a mistake if records are only in the store. */
  async switchOffAndOn(): Promise<void> {
    await this.#misconfigure({ backupLocation: undefined, remoteLogStorageSystemEnable: false });
  }

  /** Gives the brokers an empty location without moving the objects, and notices the mistake later. */
  async changeLocation(): Promise<void> {
    await this.#misconfigure({ backupLocation: `file:/typo${this.#program.ledger.nextNumber()}` });
  }

  /** Moves the backup to another location as the manual says, and deletes the old one. */
  async move(): Promise<void> {
    const program = this.#program;
    const from = this.#location;
    const to = `file:/moved${program.ledger.nextNumber()}`;
    await insist(program, `backup move --from ${from} --to ${to}`);
    this.#location = to;
    this.#site.settings = { ...this.#site.settings, backupLocation: to };
    await this.#restartAll();
    program.stage.store.bucket(from).clear();
  }

  /**
   * Verifies the backup, restores it on another machine, and reads the result.
   *
   * @returns whether both commands have succeeded
   */
  async verifyAndRestore(): Promise<boolean> {
    const program = this.#program;
    const { stage, process } = program;
    const savedUs = this.#savedUs;
    stage.store.misled.delete(process.name);
    const verified = await streambus(program, `backup verify --from ${this.#location} --json`);
    const restored = await this.#restore(savedUs);
    if (restored.stdout === '' && verified.exitCode === 0 && stage.isHealed && !stage.store.misled.has(process.name))
      throw new Violation(trueSuccess, `backup verify succeeded, and restore fails: ${restored.stderr}`);
    if (verified.exitCode === 0 && restored.stdout !== '' && !stage.store.misled.has(process.name))
      checkVerifiedTimes(JSON.parse(verified.stdout) as Times, JSON.parse(restored.stdout) as Times);
    return verified.exitCode === 0 && restored.exitCode === 0;
  }

  /** Deletes a topic right after a record was acknowledged, and restores the moment before its deletion. */
  async restoreDeletedTopic(): Promise<void> {
    const program = this.#program;
    const { ledger, stage } = program;
    const topic = program.anyOf(ledger.used.filter(({ site }) => site === this.#site));
    const { variations } = stage.traits;
    // A deletion waits only seconds for its upload. Objects keep the time of a clock that was ahead.
    const isSlow = variations.has('slow store') || variations.has('slow network') || variations.has('slow disks');
    if (topic === undefined || isSlow || stage.latestWallMs > stage.wallMs + 1) return;
    stage.count('restore a deleted topic');
    await sendOne(program, topic);
    await program.sleep(1);
    const { us } = ledger.now;
    topic.state = 'left';
    let untilMs: number | undefined;
    const stopWatching = this.#site.onMetadata(() => {
      if (this.#site.metadata?.topicNamesById.has(topic.topicId) === false) untilMs ??= stage.wallMs;
    });
    await deleteTopic(program, topic);
    stopWatching();
    await program.sleep(1000);
    const { exitCode, stdout, stderr } = await this.#restore(us, `--until ${untilMs}`);
    if (exitCode !== 0) throw new Violation(copiesComplete, `${topic.name} cannot be restored: ${stdout}${stderr}`);
    topic.state = 'gone';
  }

  /** Restores the backup on another machine, and reads the result. @param savedUs - it must have what is older */
  async #restore(savedUs: number, options = ''): Promise<CommandResult> {
    const program = this.#program;
    const { stage, process } = program;
    const spare = stage.addSpareSite();
    const member = spare.cluster.member(1);
    const line = `restore --from ${this.#location} --data-dir /data --node-id ${spare.nodeIdOf(1)} --json ${options}`;
    const restored = await streambus(program, line, member.disk.portOf(process));
    // The administrator deletes ACLs meanwhile. One that comes back fails the command, but is not a loss.
    const { problems, revokedAccess } = JSON.parse(restored.stdout || '{}') as Partial<
      Record<'problems' | 'revokedAccess', string[]>
    >;
    const isComplete = restored.exitCode === 0 || (revokedAccess !== undefined && problems?.length === 0);
    stage.count(isComplete ? 'restores complete' : 'restores refused');
    // With losses it fails, and leaves a usable directory.
    if (restored.stdout === '') return restored;
    const isMisled = stage.store.misled.has(process.name);
    const report = JSON.parse(restored.stdout) as Omit<RestoreClaims, 'isComplete' | 'restoredMs' | 'savedUs'>;
    const restoredMs = program.ledger.now.wallMs;
    member.boot();
    while (!member.serves) await program.sleep(100);
    // A store that hides the newest objects looks like an older backup, whose time the command reports.
    await checkRestored(program, spare, { ...report, isComplete, restoredMs, savedUs: isMisled ? 0 : savedUs });
    member.kill('none');
    return isComplete ? { ...restored, exitCode: 0 } : restored;
  }

  /** Flips a bit in the store. The commands may fail then, but not succeed with less. */
  async restoreDamaged(): Promise<void> {
    const { stage } = this.#program;
    // The brokers would repair or need the object.
    for (const member of stage.sites.flatMap(({ members }) => members)) member.kill('none');
    this.#program.note(`the store damages ${stage.store.damage(this.#location)}`);
    stage.count('damaged backups');
    await this.verifyAndRestore();
  }

  async #misconfigure(settings: Site['settings']): Promise<void> {
    const site = this.#site;
    const right = site.settings;
    site.isMisconfigured = true;
    site.settings = { ...right, ...settings };
    await this.#restartAll();
    await this.#program.think(4);
    site.settings = right;
    await this.#restartAll();
    site.isMisconfigured = false;
  }

  async #restartAll(): Promise<void> {
    const program = this.#program;
    program.note(`restarts the brokers with ${JSON.stringify(this.#site.settings)}`);
    for (const member of this.#site.members) {
      member.kill('none');
      await program.sleep(pick(program.random, [10, 500]));
      if (!member.alive && !member.isLost) member.boot();
    }
  }
}

type Times = Pick<RestoreClaims, 'completeMs' | 'transactionsMs'> & { readonly savedMs: number };

/** A restore of the state that was verified reaches the times that `backup verify` has reported. */
function checkVerifiedTimes(verified: Times, { savedMs, completeMs, transactionsMs }: Times): void {
  if (savedMs !== verified.savedMs || (completeMs >= verified.completeMs && transactionsMs >= verified.transactionsMs))
    return;
  const restored = JSON.stringify({ completeMs, transactionsMs });
  throw new Violation(trueSuccess, `backup verify reports ${JSON.stringify(verified)}, and restore ${restored}`);
}
