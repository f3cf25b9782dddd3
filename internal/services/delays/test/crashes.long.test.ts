process.env['TEST_FULL'] = 'true';
await import('./crashes.test.ts');
await import('./deduplicate.test.ts');
await import('./schedules.test.ts');
