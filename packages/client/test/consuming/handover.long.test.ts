process.env['TEST_FULL'] = 'true';
await import('./handover.test.ts');
