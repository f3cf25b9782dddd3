process.env['TEST_FULL'] = 'true';
await import('./reassignment-plan.test.ts');
