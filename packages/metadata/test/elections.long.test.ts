process.env['METADATA_ELECTION_RUNS'] ??= '30';
await import('./elections.test.ts');
