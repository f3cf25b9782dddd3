process.env['TEST_FULL'] = 'true';
await import('./random-transactions.test.ts');
