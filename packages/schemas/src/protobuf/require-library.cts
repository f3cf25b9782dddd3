/*
 * This file is CommonJS because `require` is the only way to load a module synchronously and on demand that bundlers
 * also follow. It has no type syntax, which Vite does not strip from .cts files.
 */
module.exports = () => ({
  ...require('@bufbuild/protobuf'),
  ...require('@bufbuild/protobuf/txtpb'),
  ...require('@bufbuild/protobuf/wire'),
  ...require('@bufbuild/protobuf/wkt'),
});
