import { isDeepStrictEqual } from 'node:util';
import type { DiskLoss } from '@streambus/runtime/testing';
import type { Member } from '../cluster/member.ts';
import { copyOf } from '../disk/damage.ts';
import { Violation } from '../invariants/invariant.ts';
import { streambus, trueSuccess } from '../product/clients/command.ts';
import { Program } from '../product/clients/program.ts';
import { chance } from '../product/setup/product-traits.ts';
import { pick } from '../setup/pick.ts';

/** The parts of the output of `cluster recover --json` that are checked. */
export interface PrintedReport {
  readonly lastTerm: number;
  readonly lastIndex: number;
  readonly topics: readonly { readonly name: string; readonly partitions: readonly string[] }[];
}

const line = 'cluster recover --data-dir /data --json';

/** More than a recovery makes, so that a failure can also follow its last one. */
const maxDiskChanges = 70;

/** Runs `cluster recover` on the disk of a stopped broker: to look, perhaps with a crash, and then to its end. */
export async function recoverSurvivor(program: Program, survivor: Member): Promise<PrintedReport> {
  const disk = survivor.disk.portOf(program.process);
  const files = async () => {
    const all = await survivor.disk.instantly((memory) => copyOf(memory, '/data'));
    return new Map(all.filter(({ path }) => path !== '/data/lock').map(({ path, content }) => [path, content]));
  };
  const before = await files();
  const shown = await streambus(program, line, disk);
  if (shown.exitCode !== 1) throw new Violation(trueSuccess, `${line} exits with ${shown.exitCode}`);
  const looked = await files();
  requireKept([...before.keys(), ...looked.keys()], before, looked);
  const loss = pick(program.random, [undefined, undefined, 'none', 'unsynced'] as const);
  if (loss !== undefined) await interrupt(program, survivor, loss);
  const done = await streambus(program, `${line} --accept-loss`, disk);
  if (done.exitCode !== 0) throw new Violation('Operations Complete', `${line} --accept-loss: ${done.stderr}`);
  const report = JSON.parse(shown.stdout);
  if (!isDeepStrictEqual(JSON.parse(done.stdout), { ...report, recovered: true })) {
    throw new Violation(trueSuccess, `${line} has shown ${shown.stdout}, and done ${done.stdout}`);
  }
  const others = [...before.keys()].filter((path) => !path.startsWith('/data/broker.json'));
  // A power failure also takes what the killed broker has left in the page cache.
  if (loss !== 'unsynced') requireKept(others, before, await files());
  // What the command has reported must be durable.
  if (chance(program.random, 50)) survivor.disk.crash('unsynced');
  return report;
}

/** The content of each file, and undefined for each directory. */
type Files = ReadonlyMap<string, Uint8Array | undefined>;

function requireKept(paths: readonly string[], before: Files, after: Files): void {
  const changed = paths.filter(
    (path) => after.has(path) !== before.has(path) || !isDeepStrictEqual(after.get(path), before.get(path)),
  );
  if (changed.length > 0) throw new Violation('A Recovery Deletes Nothing', `it has changed ${changed.join(', ')}`);
}

/** Kills the command, or cuts the power, between two changes of the disk. */
async function interrupt(operator: Program, survivor: Member, loss: DiskLoss): Promise<void> {
  const { stage, ledger, random } = operator;
  const doomed = new Program(stage, ledger, 'doomed').start(async (program) => {
    await streambus(program, `${line} --accept-loss`, survivor.disk.portOf(program.process));
  });
  survivor.disk.strikeAfter(1 + random.below(maxDiskChanges), () => {
    doomed.process.kill();
    survivor.disk.crash(loss);
    stage.count('recoveries interrupted');
  });
  while (doomed.process.alive && doomed.doing !== undefined) await operator.sleep(20);
  survivor.disk.repair();
}
