#!/bin/sh
# Runs Vitest with conda-forge's Node.js, which a release may ship and which is older than the one that the other tests use.
# Arguments go to Vitest. Exits with 3 if that Node.js cannot be installed.
set -eu
cd "$(dirname "$0")/../.."

# The nodes of a lab can see the repository, but not /tmp.
prefix=$PWD/.cache/conda-node
major=$(node_modules/.bin/node --print 'parseInt(process.versions.node)')
rm -rf "$prefix"
micromamba create --yes --quiet --prefix "$prefix" --relocate-prefix /etc --override-channels --channel conda-forge "nodejs=$major" || {
  echo "conda-forge's Node.js $major could not be installed with micromamba." >&2
  exit 3
}
PATH=$PWD/node_modules/.bin:$PATH exec "$prefix/bin/node" node_modules/vitest/vitest.mjs run "$@"
