process.env['PRODUCT_SEEDS'] = '2';
await import('./product.test.ts');
