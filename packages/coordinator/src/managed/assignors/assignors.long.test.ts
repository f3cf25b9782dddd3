process.env['TEST_FULL'] = 'true';
await import('./assignors.test.ts');
