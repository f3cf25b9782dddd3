process.env['TEST_FULL'] = 'true';
await import('./simulation.test.ts');
await import('./consumer/simulation.test.ts');
await import('./share-state/simulation.test.ts');
await import('./streams/simulation.test.ts');
await import('./transactions/simulation.test.ts');
