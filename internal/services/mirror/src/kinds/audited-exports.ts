import type { LogFields } from '@streambus/runtime';

interface Entry {
  readonly fields: LogFields;
  readonly errorCode: number;
}

/** The audit entries of responses with credentials. The handler adds them, because only it knows the client. */
export const auditedExports: WeakMap<object, readonly Entry[]> = new WeakMap();
