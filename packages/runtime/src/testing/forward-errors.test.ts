import { expect, it } from 'vitest';
import { programmingErrorMessage } from '../base/programming-errors.ts';
import { expectProgrammingErrors } from './expected-errors.ts';
import { forwardProgrammingErrors } from './forward-errors.ts';

it('reports the log lines of programming errors, also when they arrive in pieces', () => {
  using reported = expectProgrammingErrors();
  const line = JSON.stringify({ msg: programmingErrorMessage });
  const read = forwardProgrammingErrors('broker 1');
  for (const piece of ['{"msg":"ready"}\n', line.slice(0, 20), `${line.slice(20)}\n`]) read(piece);
  expect(reported.errors.map(({ message }) => message)).toEqual([`broker 1: ${line}`]);
});
