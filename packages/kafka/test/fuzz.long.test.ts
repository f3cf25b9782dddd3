process.env['TEST_FULL'] = 'true';
await import('./fuzz.test.ts');
