process.env['TEST_FULL'] = 'true';
await import('./membership.test.ts');
await import('./quorums.test.ts');
