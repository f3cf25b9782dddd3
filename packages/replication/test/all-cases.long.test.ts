process.env['TEST_FULL'] = 'true';
await import('./damaged-epochs.test.ts');
await import('./damaged-state.test.ts');
await import('./partition.test.ts');
