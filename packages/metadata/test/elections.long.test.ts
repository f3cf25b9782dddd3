process.env['TEST_FULL'] = 'true';
await import('./elections.test.ts');
