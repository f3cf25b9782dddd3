import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createFileRegistry, type FileRegistry, fromBinary } from '@bufbuild/protobuf';
import { FileDescriptorSetSchema } from '@bufbuild/protobuf/wkt';
import { runLogged } from '../../run-logged.ts';
import type { Outcome, Suite } from '../../suite.ts';
import { compareWithProtoc, isWellKnown } from './compare.ts';
import { filesPackage, installProtoc, installProtoFiles } from './install.ts';

/** Most of the 6,500 files resemble their neighbors. `--only` selects among all of them. */
const stride = 2;

/** Each `.proto` file of Google's APIs is a test, whose expected result is protoc's descriptor. It needs no broker. */
export const googleapis: Suite = {
  name: 'googleapis',
  title: `${filesPackage.replace('@', ' ')}, one in ${stride} of its \`.proto\` files, compared with protoc 35.1`,
  async run({ directory, only }) {
    const root = await installProtoFiles();
    const names = await readdir(root, { recursive: true });
    const all = names.filter((name) => name.endsWith('.proto') && !isWellKnown(name)).sort();
    const paths = all.filter((path, index) => only?.test(path) ?? index % stride === 0);
    if (paths.length === 0) return [];
    const compiled = await compile(root, paths, directory);
    const outcomes: Outcome[] = [];
    for (const test of paths) {
      try {
        await compareWithProtoc(root, test, compiled);
        outcomes.push({ test, result: 'passed' });
      } catch (thrown) {
        outcomes.push({ test, result: 'failed', detail: String(thrown) });
      }
    }
    return outcomes;
  },
};

async function compile(root: string, paths: readonly string[], directory: string): Promise<FileRegistry> {
  const list = join(directory, 'files.txt');
  const output = join(directory, 'descriptors.pb');
  const log = join(directory, 'protoc.log');
  await writeFile(list, paths.join('\n'));
  const options = ['--proto_path=.', '--include_imports', '--retain_options', `--descriptor_set_out=${output}`];
  const ended = await runLogged(log, 'python3', ['-m', 'grpc_tools.protoc', ...options, `@${list}`], {
    cwd: root,
    environment: { PYTHONPATH: await installProtoc(), PYTHONDONTWRITEBYTECODE: '1' },
  });
  if (ended !== 0) throw new Error(`protoc ended with ${ended}; see ${log}`);
  return createFileRegistry(fromBinary(FileDescriptorSetSchema, await readFile(output)));
}
