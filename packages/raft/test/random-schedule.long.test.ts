process.env['TEST_FULL'] = 'true';
await import('./random-schedule.test.ts');
