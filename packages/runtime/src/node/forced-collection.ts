/** Worker threads inherit this entry of the environment data from the thread that starts them. */
const allowedKey = '@streambus/runtime/forced-collection';

type Collect = (options?: { readonly type: 'minor' }) => void;

let collect: Collect | undefined;

/** Lets {@link collectGarbage} take effect, in this thread and in those that it starts later. */
export function allowForcedCollection(): void {
  process.getBuiltinModule('node:worker_threads').setEnvironmentData(allowedKey, true);
}

/** Collects the garbage of this thread if the program has called `tuneGarbageCollection`, and does nothing otherwise. */
export function collectGarbage(generation: 'young' | 'all'): void {
  if (collect === undefined && process.getBuiltinModule('node:worker_threads').getEnvironmentData(allowedKey) !== true)
    return;
  collect ??= exposeCollection();
  if (generation === 'young') collect({ type: 'minor' });
  else collect();
}

/** Only a new context gets the function, so that the globals do not change. */
function exposeCollection(): Collect {
  const { setFlagsFromString } = process.getBuiltinModule('node:v8');
  setFlagsFromString('--expose-gc');
  const exposed = process.getBuiltinModule('node:vm').runInNewContext('globalThis.gc') as Collect | undefined;
  setFlagsFromString('--no-expose-gc');
  return exposed ?? (() => {});
}
