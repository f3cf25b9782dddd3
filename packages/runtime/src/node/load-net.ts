/** Loaded lazily, so that importing a client without using it stays cheap. */
export const loadNet = (): typeof import('node:net') => process.getBuiltinModule('node:net');

/** Loaded lazily, so that a process without TLS does not pay for it. */
export const loadTls = (): typeof import('node:tls') => process.getBuiltinModule('node:tls');
