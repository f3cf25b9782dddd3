process.env['JSON_CASES'] ??= '10000';
await import('./json-round-trip.test.ts');
