import { expect, it, onTestFinished } from 'vitest';
import { ObservedProcess } from '../src/index.ts';
import type { EchoEvent, EchoFunctions } from './echo-program.ts';

it('delivers past and future events, reports errors, and ends every wait when the process exits', async () => {
  const child = new ObservedProcess<EchoFunctions, EchoEvent>(new URL('./echo-program.ts', import.meta.url), 'echo');
  onTestFinished(() => child.kill());
  await child.call('add', 1, 2);
  const next = child.event('sum', undefined, child.mark);
  await child.call('add', 3, 4);
  expect([await child.event('sum'), await next]).toMatchObject([{ sum: 3 }, { sum: 7 }]);
  await expect(child.call('fail')).rejects.toThrow('echo: Error: planted');

  const never = expect(child.event('sum', ({ sum }) => sum === 0)).rejects.toThrow("has exited before the event 'sum'");
  await child.kill();
  await never;
  expect([await child.ended, child.isRunning]).toEqual(['SIGKILL', false]);
});
