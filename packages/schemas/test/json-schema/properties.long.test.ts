process.env['JSON_SCHEMA_PAIRS'] ??= '4000';

await import('./properties.test.ts');
