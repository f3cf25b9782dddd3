process.env['TEST_FULL'] = 'true';
await import('./partition-crashes.test.ts');
