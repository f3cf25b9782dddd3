process.env['CLIENT_SEEDS'] ??= '500';
await import('./seeds.test.ts');
