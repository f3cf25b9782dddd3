import { describe, expect, it } from 'vitest';
import { dependents, isTest, readFileGraph } from '../../../../scripts/test/file-graph.ts';

describe('the tests that npm test -- --changed runs', () => {
  const sources: Record<string, string> = {
    'packages/low/package.json': JSON.stringify({
      name: '@sample/low',
      exports: {
        '.': { '@streambus/source': './src/index.ts' },
        './testing': { '@streambus/source': './src/fake.ts' },
      },
    }),
    'packages/low/src/index.ts': "export * from './part.ts';",
    'packages/low/src/part.ts': '',
    'packages/low/src/part.test.ts': "import './part.ts';",
    'packages/low/src/fake.ts': '',
    'packages/low/src/other.ts': '',
    'packages/high/package.json': JSON.stringify({ name: 'high' }),
    'packages/high/src/main.ts': "import '@sample/low';",
    'packages/high/bin/high.js': "require('../dist/main.cjs');",
    'packages/high/test/fake.test.ts': "import '@sample/low/testing';",
    'packages/high/test/process.test.ts': "spawn(new URL('../bin/high.js', import.meta.url));",
    'packages/high/test/text.test.ts': "// '@sample/lower', `@sample/low`",
  };
  const graph = readFileGraph({
    files: Object.keys(sources),
    packageDirectories: ['packages/low', 'packages/high'],
    read: (file) => sources[file] ?? expect.fail(file),
  });
  const testsOf = (file: string) => [...dependents(graph, [file])].filter(isTest).sort();

  it('import what changed, or run a program that does, in any package', () => {
    expect(testsOf('packages/low/src/part.ts')).toEqual([
      'packages/high/test/process.test.ts',
      'packages/low/src/part.test.ts',
    ]);
    expect(testsOf('packages/low/src/fake.ts')).toEqual(['packages/high/test/fake.test.ts']);
    expect(testsOf('packages/low/src/other.ts')).toEqual([]);
    expect(testsOf('packages/high/test/text.test.ts')).toEqual(['packages/high/test/text.test.ts']);
  });
});
