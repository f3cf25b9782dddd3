process.env['TEST_FULL'] = 'true';
await import('./restored-log.test.ts');
