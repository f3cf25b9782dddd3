import { type Disk, fallbackTo, readFileIfPresent } from '@streambus/runtime';
import { directivesOf, readShippedUnit, unitHeader, unitPath } from '../base/unit-file.ts';
import { type Finding, ok, warning } from './finding.ts';

/** The shipped lines that `cluster install` adapts to the machine, and those without an effect. */
const adapted = /^(?:ExecStart=|ProtectSystem=|Environment=BROKER_MEMORY_GIB=|Documentation=)/;

/** Compares the unit of `cluster install` with that of this version: installing the package does not replace it. */
export async function checkService(disk: Disk, deployDirectory: string): Promise<readonly Finding[]> {
  const installed = Buffer.from(
    (await readFileIfPresent(disk, unitPath).catch(fallbackTo(undefined))) ?? [],
  ).toString();
  if (!installed.startsWith(unitHeader)) return [];
  const present = new Set(directivesOf(installed).map(({ line }) => line));
  const missing = directivesOf(await readShippedUnit(disk, deployDirectory))
    .map(({ line }) => line)
    .filter((line) => !adapted.test(line) && !present.has(line));
  if (missing.length === 0) return [ok('service', unitPath)];
  const advice = 'run "sudo streambus cluster install /etc/streambus", and restart the service';
  return [warning('service', `${unitPath} is outdated: it lacks ${missing.join(', ')}`, advice)];
}
