process.env['TEST_FULL'] = 'true';
await import('./transaction-model.test.ts');
