process.env['CLIENT_SEEDS'] ??= '400';
await import('./seeds.test.ts');
