process.env['TEST_FULL'] = 'true';
await import('./simulation.test.ts');
