# A workspace of its own, so that only `pnpm site` installs the generator.
packages: []
nodeVersion: 24.24.0
