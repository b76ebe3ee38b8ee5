# A workspace of its own, so that only `pnpm site` installs the generator.
packages: []
nodeVersion: 26.15.1
