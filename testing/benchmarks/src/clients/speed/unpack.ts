import { mkdir, symlink } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runProgram } from '@streambus-testing/harness';

const optionalPackages = fileURLToPath(new URL('../../../../../packages/client/node_modules', import.meta.url));

/** Unpacks a tarball of `@streambus/client` below a directory. @returns the directory of the package */
export async function unpackClient(tarball: string, directory: string): Promise<string> {
  const target = join(directory, basename(tarball));
  await mkdir(target);
  const { code, stderr } = await runProgram('tar', ['-xzf', tarball, '-C', target]);
  if (code !== 0) throw new Error(`cannot unpack ${tarball}: ${stderr}`);
  await symlink(optionalPackages, join(target, 'node_modules'));
  return join(target, 'package');
}
