#!/bin/sh
# Runs Vitest as the user nobody, to find tests that need root without saying so. Needs root. The user gets a private, writable
# view of the checkout, which may be in a directory that only root can enter.
#
#   test/without-root.sh ARGUMENT...
set -eu
checkout=$(cd "$(dirname "$0")/.." && pwd)
work=$(mktemp -d)
trap 'rmdir "$work"' EXIT
unshare --mount sh -euc '
checkout=$0 work=$1
shift
mount -t tmpfs -o mode=755 tmpfs "$work"
cd "$work"
mkdir changes overlay home nyx
mount -t overlay -o "lowerdir=$checkout,upperdir=changes,workdir=overlay" overlay nyx
cd nyx
mkdir -p .cache
mount -t tmpfs tmpfs .cache
# Vitest keeps its caches in these directories.
find . -name node_modules -prune -exec sh -c "rm -rf \"\$0\"/.vite* && chown nobody \"\$0\"" {} \;
chown nobody . ../home
exec setpriv --reuid nobody --regid nogroup --clear-groups \
  env -i HOME="$work/home" LANG=C.UTF-8 CI="${CI:-}" PATH="$PWD/node_modules/.bin:/usr/local/bin:/usr/bin:/bin" vitest run "$@"
' "$checkout" "$work" "$@"
