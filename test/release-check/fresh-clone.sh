#!/bin/sh
# Follows "Try it" in the README as a newcomer would: installs its packages on a small Debian, and runs the README's two commands in a
# fresh clone of HEAD. Exits with 0 if they pass, with 3 without root or mmdebstrap, and otherwise with another status.
#
#   fresh-clone.sh RELEASE [COMMAND]
#
# COMMAND replaces the README's commands. The installation shares this machine's network, proxies and certificate authorities.
set -eu
release=${1:?Usage: fresh-clone.sh RELEASE [COMMAND]}
repository=$(cd "$(dirname "$0")/../.." && pwd)
commands=$(sed -n 's/^ *\(npx -y pnpm@[0-9]* \(demo\|test\)\)\( *#.*\)\?$/\1/p' "$repository/README.md")
if [ "$(echo "$commands" | wc -l)" -ne 2 ]; then
  echo 'README.md must have one line that runs the demo and one that runs the tests.' >&2
  exit 1
fi
if [ "$(id -u)" -ne 0 ] || ! command -v mmdebstrap >/dev/null; then
  echo 'This test needs root and mmdebstrap. As root, run: pnpm lab packages --install --software' >&2
  exit 3
fi

base=$(sh "$repository/test/namespaces/debian-root.sh" "$release")
# The path is fixed, so that the next run removes what a killed run has left.
root=$repository/.cache/fresh-clone/$release
mkdir -p "${root%/*}"
exec 9>"$root.lock"
flock 9
remove() { rm -rf --one-file-system "$root"; }
trap remove EXIT
trap 'exit 130' INT TERM HUP
remove
cp -a "$base" "$root"
git clone --quiet --no-local "$repository" "$root/root/nyx"
cp --remove-destination /etc/resolv.conf /etc/hosts "$root/etc"
authorities=/usr/local/share/machine-authorities.crt
cp /etc/ssl/certs/ca-certificates.crt "$root$authorities"
{
  export -p | grep -iE '^export (https?|no)_proxy=' || true
  echo "export NODE_EXTRA_CA_CERTS=$authorities SSL_CERT_FILE=$authorities"
  echo "export npm_config_registry='$(npm config get registry)'"
  echo 'set -x'
  echo 'apt-get update -qq'
  echo 'DEBIAN_FRONTEND=noninteractive apt-get install -qq npm git libatomic1 >/dev/null'
  echo 'cd /root/nyx'
  echo "${2:-$commands}"
} >"$root/root/newcomer.sh"

# A chroot would not do: a process that enters the mount namespace of a lab node gets the root of that namespace.
unshare --mount --pid --fork --kill-child --propagation private sh -euc '
mount --bind "$0" "$0"
cd "$0"
mount -t proc proc proc
mount -t tmpfs tmpfs run
for directory in sys dev; do mount --rbind "/$directory" "$directory"; done
mkdir run/before
pivot_root . run/before
umount -l /run/before
exec env -i HOME=/root LANG=C.UTF-8 PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin sh -e /root/newcomer.sh
' "$root" </dev/null 9>&- &
# Process 1 of the namespace ignores SIGTERM, so end it through its parent.
trap 'kill -KILL $!; wait; exit 130' INT TERM HUP
# The demo exits with 3 if it cannot install its packages, which is a failure here.
wait $! || exit 1
