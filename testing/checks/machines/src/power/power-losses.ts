import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from '@streambus/client';
import { type Random, silentLogger } from '@streambus/runtime';
import { freePort, makeTemporaryDirectory, within } from '@streambus-testing/harness';
import { build } from 'rolldown';
import { copyProgram } from '../copy-program.ts';
import { type Guest, startGuest } from '../guest/guest.ts';
import { connectToServer, type Moment, type Site } from './calls.ts';
import { type PackedBug, plantInPackage } from './plant-bugs.ts';
import { type Connections, subjects, Workload } from './workload.ts';

export const fileSystems = ['ext4', 'xfs'] as const;

/** When the power is cut. It is cut for both file systems, so the other one is at an arbitrary point. */
export type Aim = { readonly fileSystem: Site['fileSystem']; readonly moment: Moment } | 'any time';

/** What a boot has found at a site. */
export interface Recovery {
  readonly fileSystem: Site['fileSystem'];
  /** What was lost or changed, and what could not be started or read. */
  readonly problems: readonly string[];
  /** Whether the files showed an unfinished compaction before the start. */
  readonly isCompacting: boolean;
  /** The same for a snapshot of the store. */
  readonly isSnapshotting: boolean;
  /** The figures below are totals of all boots. */
  readonly acknowledgements: number;
  readonly segments: number;
  readonly compactedRecords: number;
  readonly snapshotIndex: number;
}

/** Only ends what hangs. */
const timeoutMs = 300_000;
const logFile = '/run/server.log';

/** Boots a guest with a copy of the installed packages, in which the bugs are planted, and starts brokers and stores. */
export async function startPowerLosses(
  installed: string,
  random: Random,
  bugs: readonly PackedBug[] = [],
): Promise<PowerLosses> {
  await using prefix = await makeTemporaryDirectory();
  await cp(installed, prefix.path, { recursive: true, verbatimSymlinks: true });
  for (const bug of bugs) await plantInPackage(join(prefix.path, 'lib/node_modules'), bug);
  await bundleServer(join(prefix.path, 'lib'));

  const sites: Site[] = [];
  for (const fileSystem of fileSystems) {
    const [brokerDirectory, storeDirectory] = [`/mnt/${fileSystem}-broker/data`, `/mnt/${fileSystem}-store/data`];
    sites.push({ fileSystem, brokerDirectory, storeDirectory, port: await freePort() });
  }
  const serverPort = await freePort();
  const guest = await startGuest({
    prefix: prefix.path,
    systemd: false,
    ports: [serverPort, ...sites.map(({ port }) => port)],
    disks: sites.flatMap(({ fileSystem, brokerDirectory, storeDirectory }) =>
      [brokerDirectory, storeDirectory].map((directory) => ({
        fileSystem,
        sizeMiB: 1024,
        mountPoint: join(directory, '..'),
        // By default, ext4 makes up for a missing sync before a rename.
        ...(fileSystem === 'ext4' && { mountOptions: 'noauto_da_alloc' }),
      })),
    ),
  });
  const workloads = sites.map((site) => new Workload(site, random));
  return new PowerLosses(guest, serverPort, workloads, random);
}

/** Under emulation, loading the store's several hundred modules would take longer than the rest of a boot. */
async function bundleServer(directory: string): Promise<void> {
  await copyProgram('power-loss-server', directory);
  await build({
    input: join(directory, 'power-loss-server.mjs'),
    platform: 'node',
    external: ['streambus', 'koffi'],
    output: { file: join(directory, 'server.cjs'), format: 'cjs', codeSplitting: false },
  });
}

/** Cuts the power of a guest under load, again and again, on the same disks. */
export class PowerLosses implements AsyncDisposable {
  readonly #guest: Guest;
  readonly #serverPort: number;
  readonly #workloads: readonly Workload[];
  readonly #random: Random;
  /** Undefined until the first start, and while the power is off. */
  #running: (Connections & { readonly workload: Workload })[] | undefined;

  constructor(guest: Guest, serverPort: number, workloads: readonly Workload[], random: Random) {
    this.#guest = guest;
    this.#serverPort = serverPort;
    this.#workloads = workloads;
    this.#random = random;
  }

  /** Writes, cuts the power, boots, and compares what is there with all acknowledgements so far. */
  async cut(aim: Aim): Promise<Recovery[]> {
    if (this.#running === undefined) await this.#explained(this.#setUp());
    const sites = this.#running ?? [];
    const writes = sites.flatMap((site) => site.workload.write(site));
    const failed = Promise.race(writes).then(() => Promise.reject(new Error('a worker has ended')));
    await this.#explained(Promise.race([failed, this.#reach(aim)]));
    await this.#guest.cutPower();
    await this.#disconnect();
    // An acknowledgement that is still on its way counts too.
    await Promise.allSettled(writes);
    await this.#guest.boot();
    return await this.#explained(this.#recover());
  }

  /** The warnings and errors of the brokers and stores since the last boot. */
  log(): Promise<string> {
    return this.#guest.run(`tail -c 6000 ${logFile}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#guest[Symbol.asyncDispose]();
    await this.#disconnect();
  }

  async #setUp(): Promise<void> {
    for (const site of await this.#connect()) {
      await site.call('startBroker', site.workload.site);
      await site.call('startStore', site.workload.site);
      await site.workload.createTopics(site);
    }
  }

  /** Resolves after new acknowledgements of every kind at every site, at the moment of the aim. */
  async #reach(aim: Aim): Promise<void> {
    const ledgers = this.#workloads.flatMap(({ ledgers }) => subjects.map((subject) => ledgers[subject]));
    const count = 3 + this.#random.below(5);
    await Promise.all(ledgers.map((ledger) => ledger.acknowledged(count)));
    if (aim === 'any time') return;
    const site = this.#running?.find(({ workload }) => workload.site.fileSystem === aim.fileSystem);
    // A compaction changes files several times, and each change is another place to stop.
    const change = 1 + this.#random.below(aim.moment === 'compaction' ? 6 : 2);
    await site?.call('freezeAt', site.workload.site, aim.moment, change);
  }

  async #recover(): Promise<Recovery[]> {
    const sites = await this.#connect();
    const recoveries = await Promise.all(sites.map((site) => recoverSite(site.workload, site)));
    await sites[0]?.call('saveCompileCache');
    return recoveries;
  }

  async #connect(): Promise<(Connections & { readonly workload: Workload })[]> {
    const variables = 'NODE_COMPILE_CACHE=/var/cache/node UV_THREADPOOL_SIZE=34';
    const server = `node /usr/local/lib/server.cjs ${this.#serverPort}`;
    // It prints a line when it listens.
    await this.#guest.run(`mkfifo /run/out; ${variables} ${server} >/run/out 2>${logFile} & read </run/out`);
    const call = connectToServer(this.#serverPort);
    this.#running = this.#workloads.map((workload) => ({
      workload,
      call,
      client: connect(`127.0.0.1:${workload.site.port}`, { logger: silentLogger, autoCreateTopics: false }),
    }));
    return this.#running;
  }

  async #disconnect(): Promise<void> {
    // It rejects because writes are abandoned.
    await Promise.allSettled(this.#running?.map(({ client }) => client.close({ timeoutMs: 0 })) ?? []);
    this.#running = undefined;
  }

  /** Adds a deadline, and the guest's log to an error. */
  async #explained<Result>(step: Promise<Result>): Promise<Result> {
    try {
      return await within(timeoutMs, 'the guest makes no progress', step);
    } catch (cause) {
      throw new Error(`${cause}\nThe log in the guest ends with:\n${await this.log().catch(String)}`, { cause });
    }
  }
}

async function recoverSite(workload: Workload, connections: Connections): Promise<Recovery> {
  const { site, ledgers } = workload;
  const { call } = connections;
  const files = await call('inspect', site);
  let snapshotIndex = 0;
  const checkBroker = async (): Promise<string[]> => {
    await call('startBroker', site);
    const damage = call('damage', site).then((line) => [`broker: ${line}`]);
    return await Promise.race([damage, workload.checkBroker(connections)]);
  };
  const checkStore = async (): Promise<string[]> => {
    snapshotIndex = await call('startStore', site);
    return await workload.checkStore(connections);
  };
  const problems = await Promise.all([
    checkBroker().catch((error) => [`broker: ${error}`]),
    checkStore().catch((error) => [`store: ${error}`]),
  ]);
  return {
    fileSystem: site.fileSystem,
    problems: problems.flat(),
    ...files,
    acknowledgements: subjects.reduce((sum, subject) => sum + ledgers[subject].acknowledgements, 0),
    compactedRecords: workload.compactedRecords,
    snapshotIndex,
  };
}
