'use strict';

// This file, and those that load it, are read by whatever Node there is: no syntax that came after 2009.

/** The oldest release of each major version, as in package.json; a major version after the last may be any. */
var oldest = { 22: 22, 24: 6, 26: 0 };
var newest = 26;
var platforms = ['linux', 'darwin', 'win32'];
var architectures = ['x64', 'arm64', 'arm'];

/**
 * Why StreamBus does not run here, or undefined when it does.
 *
 * @param {string} version of Node, such as 22.22.0
 * @param {string} platform
 * @param {string} architecture
 * @returns {string | undefined}
 */
function whyUnsupported(version, platform, architecture) {
  if (!isSupportedNode(version)) {
    return 'StreamBus needs Node 22.22, 24.6, 26 or later; this is Node ' + version;
  }
  if (platforms.indexOf(platform) < 0 || architectures.indexOf(architecture) < 0) {
    return 'StreamBus runs on Linux, macOS and Windows, on x64 and ARM; this is ' + platform + ' on ' + architecture;
  }
  return undefined;
}

/** @param {string} version */
function isSupportedNode(version) {
  var parts = version.split('.');
  var major = Number(parts[0]);
  return major > newest || Number(parts[1]) >= oldest[major];
}

exports.whyUnsupported = whyUnsupported;

/** @returns {string | undefined} */
exports.whyUnsupportedHere = function () {
  var problem = whyUnsupported(process.versions.node, process.platform, process.arch);
  if (isSupportedNode(process.versions.node)) return problem;
  return problem + '. Install one from nodejs.org, or put "npx -p node@26" before your command';
};
