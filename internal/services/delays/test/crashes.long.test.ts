process.env['DELAY_RUNS'] ??= '50';
await import('./crashes.test.ts');
await import('./deduplicate.test.ts');
await import('./schedules.test.ts');
