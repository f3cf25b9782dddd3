process.env['REPLICATION_ALL_CASES'] ??= '1';
await import('./damaged-epochs.test.ts');
await import('./damaged-state.test.ts');
await import('./partition.test.ts');
