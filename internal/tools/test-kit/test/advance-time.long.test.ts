process.env['TEST_FULL'] = 'true';
await import('./advance-time.test.ts');
