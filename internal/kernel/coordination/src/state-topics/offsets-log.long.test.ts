process.env['TEST_FULL'] = 'true';
await import('./offsets-log.test.ts');
