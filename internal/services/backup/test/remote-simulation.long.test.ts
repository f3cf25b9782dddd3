process.env['TEST_FULL'] = 'true';
await import('./remote-simulation.test.ts');
