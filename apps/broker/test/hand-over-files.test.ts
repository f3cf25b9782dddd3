import { chownSync, linkSync, mkdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { handOverFiles } from '../src/cli/hand-over-files.ts';
import { makeDirectory } from './cli-process.ts';

const user = 54321;
const written = ['broker.json', 'raft-1/log/0.log', 'topics/orders/0.log', 'process-2/recovered-1.json'];

describe.skipIf(process.getuid?.() !== 0)('as root, which tests are not on every machine', () => {
  it.each([
    ['the owner of a new directory', [], ['.'], user],
    ["the broker's user in a volume of root", ['high-watermarks'], ['high-watermarks', 'process-2'], user],
    ['root if the broker runs as root', ['high-watermarks'], ['.'], 0],
  ])("a command's files, and no others, belong to %s", async (_, existing, ofUser, uid) => {
    using temporary = makeDirectory();
    const at = (name: string): string => join(temporary.path, 'data', name);
    const foreign = ['key.pem', '../outside/file', '../linked'];
    for (const name of [...written, ...existing, ...foreign]) {
      mkdirSync(dirname(at(name)), { recursive: true });
      writeFileSync(at(name), '');
    }
    symlinkSync(at('../outside'), at('raft-2'));
    linkSync(at('../linked'), at('lock'));
    for (const name of ofUser) chownSync(at(name), user, user);
    await handOverFiles(at('.'));
    const ownersOf = (names: readonly string[]) => new Set(names.map((name) => statSync(at(name)).uid));
    expect(ownersOf([...written, 'raft-1', 'topics/orders'])).toEqual(new Set([uid]));
    expect(ownersOf(foreign)).toEqual(new Set([0]));
  });
});
