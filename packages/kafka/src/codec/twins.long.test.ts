process.env['TEST_FULL'] = 'true';
await import('./twins.test.ts');
