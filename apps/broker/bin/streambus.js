#!/usr/bin/env node
'use strict';

var problem = require('./supported.js').whyUnsupportedHere();
if (problem === undefined) {
  start();
} else {
  process.stderr.write('streambus: ' + problem + '\n');
  process.exitCode = 1;
}

function start() {
  // Read when the first thread is needed. Syncs of many partitions wait for the disk together. Two threads stay free, so that a disk that hangs does not stop the log output.
  process.env.UV_THREADPOOL_SIZE = process.env.UV_THREADPOOL_SIZE || '34';
  var bundle = require('../dist/bundle/load-bundle.cjs');
  process.once('exit', bundle.saveCompiledCodeNow);
  bundle.runBundle('main.cjs', /^(start|dev)$/.test(process.argv[2]) ? 'broker' : 'command');
}
