process.env['TEST_FULL'] = 'true';
await import('./json-round-trip.test.ts');
