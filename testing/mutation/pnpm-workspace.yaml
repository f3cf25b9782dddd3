# A workspace of its own, so that npm start and npm test do not install these tools.
# The coverage provider has to use the repository's vitest, which it finds in a parent directory.
autoInstallPeers: false
verifyDepsBeforeRun: false
pmOnFail: ignore
# With two copies, the paths that Stryker passes to a mutator do not know their file.
overrides:
  "@babel/traverse": 8.0.10
