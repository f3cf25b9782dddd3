// A setup file of ordinary tests: a process warning that is printed fails the test.
import { afterAll, afterEach } from 'vitest';

const printed: Error[] = [];
const collect = (warning: Error): void => {
  // Which of Node's features are experimental depends on its version.
  if (warning.name !== 'ExperimentalWarning') printed.push(warning);
};

function failIfAny(): void {
  const warnings = printed.splice(0);
  if (warnings.length === 0) return;
  const advice = 'avoid it, or mock process.emitWarning and assert it';
  throw new Error(`the test printed a warning; ${advice}:\n${warnings.join('\n')}`, { cause: warnings[0] });
}

process.on('warning', collect);
afterEach(failIfAny);
afterAll(async () => {
  // Node emits a warning in the next tick, which a test without I/O or timers does not reach.
  await new Promise((resolve) => process.nextTick(resolve));
  process.off('warning', collect);
  failIfAny();
});
