process.env['TEST_FULL'] = 'true';
await import('./partition-filters.test.ts');
