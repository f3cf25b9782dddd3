import { type Disk, parentDirectory } from '@streambus/runtime';

export const harms = ['deleted', 'truncated', 'altered'] as const;

export type Harm = (typeof harms)[number];

/** The paths of all files below a directory. */
export async function filesBelow(disk: Disk, directory: string): Promise<string[]> {
  const paths: string[] = [];
  for (const { name, kind } of await disk.list(directory)) {
    const path = `${directory}/${name}`;
    paths.push(...(kind === 'directory' ? await filesBelow(disk, path) : [path]));
  }
  return paths;
}

/** Does to a file what another process or the hardware might, durably. */
export async function inflict(disk: Disk, path: string, harm: Harm): Promise<void> {
  if (harm === 'deleted') {
    await disk.remove(path);
    await disk.syncDirectory(parentDirectory(path));
    return;
  }
  const file = await disk.open(path, 'write');
  const middle = Math.floor((await file.size()) / 2);
  if (harm === 'truncated') await file.truncate(middle);
  else {
    const byte = new Uint8Array(1);
    await file.read(byte, middle);
    await file.write([byte.map((value) => ~value)], middle);
  }
  await file.sync();
  await file.close();
}
