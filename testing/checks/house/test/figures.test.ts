import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

/** The benchmarks' own tests check the generated blocks. */
function handWritten(path: string): string {
  return readFileSync(join(import.meta.dirname, '../../../..', path), 'utf8')
    .replace(/<!-- figures: .*?<!-- end of figures -->/gs, '')
    .replace(/```.*?```/gs, '');
}

function figuresIn(text: string): string[] {
  const figure =
    /\d[\d,.]* ?(%|×|(x|times|against|[mµ]?s|(milli)?seconds|[KMG]i?B|\w+ per second|\w+\/s)\b)|\btwice\b/g;
  return text.replace(/\s+/g, ' ').match(figure) ?? [];
}

it('README.md has no measured figure that is not generated', () => {
  expect(figuresIn(handWritten('README.md').replace('limited to 1 MiB', ''))).toEqual([]);
});

it.each(['raft-node', 'transport'])('the speed of %s has no figure that is not generated', (name) => {
  const sections = handWritten(`packages/${name}/README.md`).split('\n## ');
  expect(sections.filter((section) => section.startsWith('Speed')).map(figuresIn)).toEqual([[]]);
});
