process.env['TEST_FULL'] = 'true';
await import('./decide-balance.test.ts');
