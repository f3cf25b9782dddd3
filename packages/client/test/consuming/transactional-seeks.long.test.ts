process.env['SEEK_SEEDS'] ??= '20';
await import('./transactional-seeks.test.ts');
