process.env['TEST_FULL'] = 'true';
await import('./records.test.ts');
