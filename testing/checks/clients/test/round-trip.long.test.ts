process.env['TEST_FULL'] = 'true';
await import('./round-trip.test.ts');
