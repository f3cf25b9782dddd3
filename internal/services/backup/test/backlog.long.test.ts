process.env['TEST_FULL'] = 'true';
await import('./backlog.test.ts');
