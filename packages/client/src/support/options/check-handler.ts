import { is } from '@streambus/runtime';
import { ClientError } from '../errors/client-error.ts';
import { check } from './schemas.ts';

/** @param name - such as `the handler of run` @throws ClientError `CLIENT_INVALID` */
export function checkHandler(name: string, handler: unknown): void {
  check(name, handler, is.function);
  // Calling a generator runs none of its code, so its records would be committed without being processed.
  if (Object.prototype.toString.call(handler).endsWith('GeneratorFunction]'))
    throw new ClientError('CLIENT_INVALID', `${name} is a generator; it must be a plain or async function`);
}
