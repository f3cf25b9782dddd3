import { sendEvent, serveCalls } from '../src/index.ts';

export type EchoEvent = { readonly type: 'sum'; readonly sum: number };
export type EchoFunctions = typeof functions;

const functions = {
  add: (one: number, other: number): void => sendEvent<EchoEvent>({ type: 'sum', sum: one + other }),
  fail: (): Promise<void> => Promise.reject(new Error('planted')),
};
serveCalls(functions);
