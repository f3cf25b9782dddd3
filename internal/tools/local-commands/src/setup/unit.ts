/** Plans the unit: deploy/systemd/streambus.service, with the paths of this machine. */
import { fallbackTo, makeDurableDirectory } from '@streambus/runtime';
import { type Directive, directivesOf, readShippedUnit, unitHeader, unitPath } from '../base/unit-file.ts';
import { fileNames } from '../certs/certificate-directory.ts';
import { memoryVariable } from '../serve/default-memory.ts';
import type { BrokerFiles } from './broker-files.ts';
import {
  type InstallContext,
  installFile,
  planCopy,
  readIfPresent,
  type Step,
  setPermissions,
} from './installation.ts';
import { configDirectory, refusal, stateDirectory } from './layout.ts';
import type { StoragePlan } from './storage.ts';

const dropInDirectory = `${unitPath}.d`;
/** It sorts before other drop-ins, which overrode these lines when they were in the unit. */
const keptPath = `${dropInDirectory}/00-kept.conf`;
const publicFile = { owner: 'root:root', mode: 0o644 };

/** The lines that any release has generated. Add a line here when it leaves the shipped unit. */
const generated = [
  /^Documentation=/,
  /^PrivateDevices=true$/,
  /^ExecStart="[^"]*" "[^"]*" start --config \/etc\/streambus$/,
  /^Environment=AWS_SHARED_CREDENTIALS_FILE=\/etc\/streambus\/aws-credentials$/,
];

export interface UnitPlan {
  readonly steps: readonly Step[];
  readonly change: 'none' | 'new' | 'replaced';
}

/** The variables that the broker needs, as `NAME=VALUE`. */
export function variablesOf({ files }: BrokerFiles): readonly string[] {
  const name = fileNames.bucketCredentials;
  return files.some((file) => file.name === name) ? [`AWS_SHARED_CREDENTIALS_FILE=${configDirectory}/${name}`] : [];
}

function renderUnit(
  shipped: string,
  command: readonly string[],
  broker: BrokerFiles,
  { dataDir, aboveBackup }: StoragePlan,
): string {
  const unit = [`RequiresMountsFor="${dataDir}"`];
  const service = variablesOf(broker).map((variable) => `Environment=${variable}`);
  if (dataDir !== stateDirectory) service.push(`ReadWritePaths="${dataDir}"`);
  // Only an order: at boot, the service starts when the share is mounted, or when that has failed.
  if (aboveBackup !== undefined) unit.push('After=remote-fs.target');
  if (aboveBackup !== undefined && aboveBackup !== '/') service.push(`ReadWritePaths="-${aboveBackup}"`);
  return shipped
    .replace(/^#.*\n/, unitHeader)
    .replace(/^After=.*/m, (line) => [line, ...unit].join('\n'))
    .replace(/^ExecStart=\/usr\/bin\/env streambus(.*)/m, (_, rest: string) =>
      [`ExecStart="${command.join('" "')}"${rest}`, ...service].join('\n'),
    )
    .replace(/^ProtectSystem=strict/m, (line) => (aboveBackup === '/' ? 'ProtectSystem=full' : line));
}

/** The limits that 0.4.0 may have generated: `processes` can have been changed since the broker last ran. */
async function formerLimits({ config }: BrokerFiles, dataDir: string, { disk }: InstallContext): Promise<string[]> {
  const entries = await disk.list(dataDir).catch(fallbackTo([]));
  const started = Math.max(1, ...entries.map(({ name }) => Number(/^process-(\d+)$/.exec(name)?.[1] ?? 1)));
  return [config.processes, started].map((processes) => `MemoryMax=${4 * processes}G`);
}

/** The lines that an operator has added to the unit itself, or changed there. */
function editsOf(installed: string, shipped: string, limits: readonly string[]): readonly Directive[] {
  const known = new Set([...directivesOf(shipped).map(({ line }) => line), ...limits]);
  const [mounts = '', dataDir] = /^RequiresMountsFor=(".*")$/m.exec(installed) ?? [];
  known.add(mounts).add(`ReadWritePaths=${dataDir}`);
  if (installed.includes('\nAfter=remote-fs.target\n'))
    known.add('After=remote-fs.target').add(/^ReadWritePaths="-.*"$/m.exec(installed)?.[0] ?? 'ProtectSystem=full');
  return (
    directivesOf(installed)
      .filter(({ line }) => !known.has(line) && !generated.some((pattern) => pattern.test(line)))
      // A drop-in adds a command, unless it clears the list first.
      .flatMap((edit) => (edit.line.startsWith('ExecStart=') ? [{ ...edit, line: 'ExecStart=' }, edit] : edit))
  );
}

interface Override extends Directive {
  readonly path: string;
}

/** The lines of all drop-ins, once the edits have moved there. */
async function readOverrides(edits: readonly Directive[], { disk }: InstallContext): Promise<readonly Override[]> {
  const overrides = edits.map((edit) => ({ ...edit, path: keptPath }));
  // "systemctl set-property" writes to the second.
  for (const directory of [dropInDirectory, dropInDirectory.replace('system/', 'system.control/')]) {
    for (const { name } of await disk.list(directory).catch(fallbackTo([]))) {
      const path = `${directory}/${name}`;
      const text = name.endsWith('.conf') ? await readIfPresent(disk, path) : undefined;
      overrides.push(...directivesOf(text?.toString() ?? '').map((directive) => ({ ...directive, path })));
    }
  }
  return overrides;
}

/** Whether an operator has lifted the memory limit of 0.4.0, after which the broker sized itself by the machine. */
function hasUnlimitedMemory(overrides: readonly Override[]): boolean {
  return overrides.some(({ line }) => /^MemoryMax\s*=\s*(?:infinity)?$/.test(line));
}

/** Names the drop-ins that decide which Node and package run. Their command lines may have secrets. */
function describeOwnCommands(overrides: readonly Override[]): readonly Step[] {
  const paths = new Set(overrides.flatMap(({ line, path }) => (/^ExecStart\s*=/.test(line) ? path : [])));
  return Array.from(paths, (path) => ({
    description: `keep the ExecStart of ${path}, which runs instead of the unit's; correct its paths yourself`,
  }));
}

async function planKept(edits: readonly Directive[], context: InstallContext): Promise<readonly Step[]> {
  const { disk, machine } = context;
  const before = (await readIfPresent(disk, keptPath))?.toString() ?? '# Changes that were made in the unit itself.\n';
  const added = [...Map.groupBy(edits, ({ section }) => section)]
    .map(([section, lines]) => `${section}\n${lines.map(({ line }) => `${line}\n`).join('')}`)
    .join('');
  // An interrupted run may have written them.
  if (before.endsWith(added)) return [];
  // Values may be secret.
  const keys = [...new Set(edits.map(({ line }) => line.split('=', 1)[0]))];
  const apply = async (): Promise<void> => {
    await makeDurableDirectory(disk, dropInDirectory);
    await setPermissions(machine, dropInDirectory, { owner: 'root:root', mode: 0o755 });
    const mode = (await machine.inspect(unitPath))?.mode ?? publicFile.mode;
    await installFile(context, keptPath, Buffer.from(`${before}\n${added}`), { ...publicFile, mode });
  };
  return [{ description: `move your changes of ${keys.join(', ')} to ${keptPath}`, apply }];
}

/** Drop-ins stay as they are. @throws CliError if there is a unit that this command has not written */
export async function planUnit(
  command: readonly string[],
  broker: BrokerFiles,
  storage: StoragePlan,
  context: InstallContext,
): Promise<UnitPlan> {
  const { disk, deployDirectory } = context;
  const shipped = await readShippedUnit(disk, deployDirectory);
  const installed = await readIfPresent(disk, unitPath);
  if (installed !== undefined && !installed.toString().startsWith(unitHeader))
    throw refusal(
      `${unitPath} is masked, or was not written by this command; move it away, or keep it with --no-service`,
    );
  const edits = editsOf(installed?.toString() ?? '', shipped, await formerLimits(broker, storage.dataDir, context));
  const overrides = await readOverrides(edits, context);
  const notes = describeOwnCommands(overrides);
  let unit = renderUnit(shipped, command, broker, storage);
  if (hasUnlimitedMemory(overrides))
    unit = unit.replace(`\nEnvironment=${memoryVariable}`, `\n#Environment=${memoryVariable}`);
  if (installed?.toString() === unit) return { steps: [{ description: `keep ${unitPath}` }, ...notes], change: 'none' };
  const before = /^ExecStart="([^"]*)" "([^"]*)"/m
    .exec(installed?.toString() ?? '')
    ?.slice(1)
    .join(' ');
  const replaced = before === undefined || before === command.join(' ') ? '' : ` instead of ${before}`;
  const write = {
    description: `write ${unitPath}, which runs ${command.join(' ')}${replaced}`,
    apply: () => installFile(context, unitPath, Buffer.from(unit), publicFile),
  };
  if (installed === undefined) return { steps: [write, ...notes], change: 'new' };
  const steps = [await planCopy(unitPath, installed, context), ...(await planKept(edits, context)), write, ...notes];
  return { steps, change: 'replaced' };
}
