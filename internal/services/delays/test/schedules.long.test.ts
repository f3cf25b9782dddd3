process.env['TEST_FULL'] = 'true';
await import('./schedules.test.ts');
