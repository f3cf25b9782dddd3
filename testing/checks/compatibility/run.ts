/** `npm run compatibility -- [PATH...]`: runs the public tests of the releases against today's code, and prints the breaks. */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { checkRelease, describeBreak } from './src/check-release.ts';
import { versions } from './src/releases.ts';

const { values, positionals: paths } = parseArgs({
  allowPositionals: true,
  options: {
    release: { type: 'string' },
    against: { type: 'string' },
    'no-exceptions': { type: 'boolean' },
    quick: { type: 'boolean' },
  },
});
const chosen = versions.filter((version) => (values.release ?? version) === version);
if (chosen.length === 0) {
  console.error(`--release is ${values.release}; it must be one of ${versions.join(', ')}`);
  process.exit(2);
}
for (const version of chosen) {
  const { files, passed, skipped, breaks, unknownExceptions } = await checkRelease(version, {
    against: values.against === undefined ? undefined : resolve(values.against),
    select: (file) => paths.length === 0 || paths.some((path) => file.includes(path)),
    exceptions: values['no-exceptions'] ? [] : undefined,
    confirm: !values.quick,
  });
  for (const outcome of breaks) console.log(describeBreak(outcome));
  for (const exception of unknownExceptions) console.log(`${exception}\n    is an exception, but not a public test`);
  console.log(`${version}, ${files} files: ${passed} passed, ${breaks.length} failed, ${skipped} skipped`);
  if (breaks.length + unknownExceptions.length > 0) process.exitCode = 1;
}
