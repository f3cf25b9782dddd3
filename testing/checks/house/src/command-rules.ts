import type { Repository, Violation } from './repository.ts';

/** Commands that fail with only Node 20 and npm, or lose their options to npm. */
const misspelled =
  /\bpnpm (?:--filter|-r|run)\b|\bpnpm (?<script>[\w:-]+)|\bnpx vitest run .*(?:@streambus| -u\b)|\bnpm (?:run [\w:-]+|test|start)(?: [\w./@]\S*(?<![`,.;:)]))* (?!--prefix)--?[a-z]+/g;

/** Checks that pages spell scripts as `npm run NAME -- ARGS`, and that those of the root work in a fresh clone. */
export function checkCommands({ documents, packages, rootManifest }: Repository): Violation[] {
  const manifests = [rootManifest, ...packages.map(({ manifest }) => manifest)];
  const names = new Set(manifests.flatMap(({ scripts = {} }) => Object.keys(scripts)));
  const inPages = documents.flatMap(({ path, text }) =>
    [...text.matchAll(misspelled)]
      .filter(({ groups }) => groups?.['script'] === undefined || names.has(groups['script']))
      .map(([found]) => violation(path, `spell "${found}" as npm run NAME -- ARGS`)),
  );
  // Without the subshell, the shell remembers the machine's Node and ignores the one that has just been installed.
  const inScripts = Object.entries(rootManifest.scripts ?? {})
    .filter(([, command]) => !/^node scripts\/\S+\.mjs[^&]*$|^\(node scripts\/(setup|prepare)\.mjs\) && /.test(command))
    .map(([name]) => violation('package.json', `begin the script ${name} with "(node scripts/setup.mjs) && "`));
  return [...inPages, ...inScripts];
}

function violation(where: string, message: string): Violation {
  return { rule: 'commands', where, message };
}
