import { readdirSync } from 'node:fs';
import { hasProgram, runProgram } from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';
import { readRepositoryFile, repositoryPath } from '../src/repository-files.ts';

const directory = '.github/workflows';

describe.skipIf(!hasProgram('actionlint'))('actionlint (needs actionlint)', () => {
  it.each(readdirSync(repositoryPath(directory)))('accepts %s', async (name) => {
    const { code, stdout, stderr } = await runProgram('actionlint', [`${directory}/${name}`], {
      cwd: repositoryPath(''),
    });
    expect(code, `${stdout}${stderr}`).toBe(0);
  });

  it('finds a misspelled expression', async () => {
    const input = readRepositoryFile(`${directory}/kind.yml`).replace('matrix.family', 'matrix.famly');
    expect(`${(await runProgram('actionlint', ['-'], { input })).stdout}`).toContain('"famly" is not defined');
  });
});
