'use strict';

// A broker of startCluster in streambus/testing, which starts this file. It cannot be run by hand.
process.env.UV_THREADPOOL_SIZE = process.env.UV_THREADPOOL_SIZE || '34';
require('../dist/bundle/load-bundle.cjs').runBundle('tested-broker.cjs', 'broker');
