import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { checkChangesets } from '../src/changeset-rules.ts';
import { checkCommands } from '../src/command-rules.ts';
import { checkCycles } from '../src/cycle-rules.ts';
import { checkHonesty } from '../src/honesty-rules.ts';
import { checkDirectoryLayers, checkLayers } from '../src/layer-rules.ts';
import { directoryLayers, publishedLayers } from '../src/layers.ts';
import { checkPackages } from '../src/package-rules.ts';
import { readRepository } from '../src/read-repository.ts';
import { describeViolations } from '../src/repository.ts';
import { checkSizes } from '../src/size-rules.ts';
import { readImports } from '../src/syntax.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url)).replace(/\/$/, '');

describe('this repository', () => {
  const repository = readRepository(root);
  // This parses each file for all rules, which on a busy machine could take longer than a test may.
  for (const file of repository.packages.flatMap(({ files }) => files)) readImports(file);

  it('is what was read: the rules see every package and its files', () => {
    expect(repository.packages.map(({ manifest }) => manifest.name)).toEqual(
      expect.arrayContaining(publishedLayers.map(({ name }) => name)),
    );
    const own = 'testing/checks/house/src/read-repository.ts';
    expect(repository.packages.flatMap(({ files }) => files).map(({ path }) => path)).toContain(own);
    expect(dirname(own)).toBe('testing/checks/house/src');
  });

  it('keeps the layers: manifests, references, imports', () => {
    expect(describeViolations(checkLayers(repository, publishedLayers))).toEqual([]);
    expect(describeViolations(checkDirectoryLayers(repository, directoryLayers))).toEqual([]);
  });

  it('has no import cycles between files or directories', () => {
    expect(describeViolations(checkCycles(repository))).toEqual([]);
  });

  it('spells its commands so that they work with only Node 20 and npm', () => {
    expect(describeViolations(checkCommands(repository))).toEqual([]);
  });

  it('keeps files short, and spreads no object literals', () => {
    expect(describeViolations(checkSizes(repository))).toEqual([]);
  });

  it('switches no test off and promises no work in comments', () => {
    expect(describeViolations(checkHonesty(repository))).toEqual([]);
  });

  it('gives every package its manifest, README and place, and every decision its test', () => {
    expect(describeViolations(checkPackages(repository))).toEqual([]);
  });

  it('ends each changeset by saying whether behavior changes', () => {
    expect(describeViolations(checkChangesets(repository))).toEqual([]);
  });
});
