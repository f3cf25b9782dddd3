/** What the parts of `cluster install` share. */
import { CliError } from '@streambus/cli';
import { type Disk, parentDirectory, readFileIfPresent } from '@streambus/runtime';
import type { BrokerConfig } from '@streambus/settings';
import type { LocalContext } from '../base/context.ts';
import type { Machine } from './machine.ts';

export interface InstallOptions {
  readonly dryRun?: true;
  readonly replace?: readonly string[];
  readonly join?: string;
  readonly useData?: true;
  readonly behindNat?: true;
  readonly backupCheck: boolean;
  readonly start: boolean;
  readonly service: boolean;
}

export interface InstallContext extends Pick<LocalContext, 'clock' | 'deployDirectory' | 'disk' | 'script' | 'stdout'> {
  readonly machine: Machine;
  /** Asks the installed broker whether it is ready. Without it, the command does not claim to know. */
  readonly isReady?: (config: BrokerConfig) => Promise<boolean>;
}

/** A line of the plan. A plan is derived from the state of the machine, so the next run completes an interrupted one. */
export interface Step {
  readonly description: string;
  /** Undefined for something that stays as it is. */
  apply?(): Promise<void>;
}

/** Runs a program, and returns its output. @throws CliError if it fails */
export async function mustRun(machine: Machine, ...[command, options]: Parameters<Machine['run']>): Promise<string> {
  const { isOk, output } = await machine.run(command, options);
  if (isOk) return output;
  throw new CliError('CLI_FAILED', `"${command.join(' ')}" failed:\n${output}`);
}

export async function readIfPresent(disk: Disk, path: string): Promise<Buffer | undefined> {
  const bytes = await readFileIfPresent(disk, path);
  return bytes && Buffer.from(bytes);
}

export interface Permissions {
  /** `USER:GROUP`. */
  readonly owner: string;
  readonly mode: number;
}

export async function setPermissions(machine: Machine, path: string, { owner, mode }: Permissions): Promise<void> {
  await mustRun(machine, ['chown', owner, path]);
  await mustRun(machine, ['chmod', mode.toString(8), path]);
}

/** The file is private until it is complete, and has its permissions when a running broker first sees it. */
export async function installFile(
  { disk, machine }: InstallContext,
  path: string,
  content: Uint8Array,
  permissions: Permissions,
): Promise<void> {
  const temporary = `${path}.installing`;
  await disk.remove(temporary);
  const file = await disk.open(temporary, 'secret');
  try {
    await file.write([content], 0);
    await setPermissions(machine, temporary, permissions);
    await file.sync();
  } finally {
    await file.close();
  }
  await disk.rename(temporary, path);
  await disk.syncDirectory(parentDirectory(path));
}

/** Saves a file that will be replaced. */
export async function planCopy(path: string, content: Uint8Array, context: InstallContext): Promise<Step> {
  let number = 1;
  while ((await context.disk.stat(`${path}.old-${number}`)) !== undefined) number++;
  const copy = `${path}.old-${number}`;
  const apply = () => installFile(context, copy, content, { owner: 'root:root', mode: 0o600 });
  return { description: `save ${path} as ${copy}`, apply };
}
