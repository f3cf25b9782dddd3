process.env['TEST_FULL'] = 'true';
await import('./backup-service.test.ts');
