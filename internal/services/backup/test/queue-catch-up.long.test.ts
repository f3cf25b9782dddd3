process.env['TEST_FULL'] = 'true';
await import('./queue-catch-up.test.ts');
