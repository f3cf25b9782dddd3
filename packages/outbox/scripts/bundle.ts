import { bundlePackage } from '../../client/scripts/bundle-package.ts';

await bundlePackage(new URL('..', import.meta.url));
