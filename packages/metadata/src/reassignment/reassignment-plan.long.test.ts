process.env['METADATA_PLAN_RUNS'] ??= '100';
await import('./reassignment-plan.test.ts');
