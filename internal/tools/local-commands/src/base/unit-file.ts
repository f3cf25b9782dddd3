/** What `cluster install` and `doctor` know of the systemd unit. */
import { type Disk, readWholeFile } from '@streambus/runtime';

export const unitPath = '/etc/systemd/system/streambus.service';
export const unitHeader =
  '# Written by "streambus cluster install", which replaces this file. Make changes with "systemctl edit streambus".\n';

export async function readShippedUnit(disk: Disk, deployDirectory: string): Promise<string> {
  return Buffer.from(await readWholeFile(disk, `${deployDirectory}/streambus.service`)).toString();
}

export interface Directive {
  /** Such as `[Service]`. */
  readonly section: string;
  /** `KEY=VALUE`. */
  readonly line: string;
}

export function directivesOf(unit: string): readonly Directive[] {
  const directives: Directive[] = [];
  let section = '';
  const uncommented = unit.replaceAll(/^[ \t]*[#;].*\n?/gm, '');
  for (const line of uncommented
    .replaceAll('\\\n', ' ')
    .split('\n')
    .map((each) => each.trim())) {
    if (line.startsWith('[')) section = line;
    else if (line !== '') directives.push({ section, line });
  }
  return directives;
}
