process.env['TEST_FULL'] = 'true';
await import('./search.test.ts');
