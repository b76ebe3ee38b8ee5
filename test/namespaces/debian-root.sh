#!/bin/sh
# Prints the directory of a small Debian installation for test hosts, and builds it first if it is not cached.
#
#   debian-root.sh RELEASE [equipped|pacemaker|clients]
#
# It lacks the agents that Nyx depends on, so apt has to resolve them. `equipped` adds them, and the software that tests
# otherwise take from this machine. `pacemaker` adds them with Pacemaker and pcs. `clients` has Ansible and every fence agent.
# The mirror, the proxy and the name servers are this machine's.
#
# The cache is $NYX_TEST_ROOTS, by default .cache/roots. If several processes call this, one builds and the others wait.
set -eu
release=$1 variant=${2:-}
repository=$(cd "$(dirname "$0")/../.." && pwd)
cache=${NYX_TEST_ROOTS:-$repository/.cache/roots}
# Python and the SSH server are for Ansible.
packages=systemd-sysv,dbus,ca-certificates,curl,iproute2,nftables,procps,python3,python3-apt,openssh-server
root=$cache/$release-$(echo "$packages" | cksum | cut -d ' ' -f 1)
build=bootstrap
if [ "${2:-}" ]; then
  small=$(sh "$0" "$release")
  software=$(sed -n '/^Depends:/,/misc:Depends/{s/^Depends://;/misc:/!p}' "$repository/deploy/debian/control" | xargs)
  case $2 in
    equipped) software="$software e2fsprogs, iputils-arping, libpam-systemd, login, man-db, nginx" ;;
    pacemaker) software="$software corosync, nginx, pacemaker, pacemaker-cli-utils, pcs, psmisc" ;;
    clients) software='ansible-core, openssh-client, fence-agents-ipmilan | fence-agents, python3-requests, python3-suds' ;;
  esac
  root=$small-$(echo "$software" | cksum | cut -d ' ' -f 1).$2
  build=equip
fi

bootstrap() {
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)
  # With its own namespaces, an interrupted build leaves no mounts or processes behind.
  unshare --mount --pid --fork --kill-child --mount-proc \
    mmdebstrap --mode=root --format=directory --variant=apt --include="$packages" --skip=cleanup/apt/lists \
    --aptopt="Acquire::Languages \"none\"; Acquire::Retries \"5\"; $(apt-config dump Acquire::http Acquire::https)" \
    --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/locale/*' \
    "$release" "$root.new" ${mirror:+"$mirror"}
  # Otherwise each host would parse the package lists again.
  chroot "$root.new" apt-cache gencaches
}

equip() {
  cp -a "$small" "$root.new"
  DEBIAN_FRONTEND=noninteractive unshare --mount --pid --fork --kill-child --root="$root.new" --mount-proc \
    apt-get satisfy --yes --no-install-recommends "$software"
  # In Debian 13, each fence agent has its own package. Their metadata does not need the 1 GB of libraries for the clouds.
  [ "$variant" != clients ] || chroot "$root.new" sh -ec 'cd "$(mktemp -d)"
    apt-cache pkgnames fence-agents- | xargs -r apt-get download
    find . -name "*.deb" -exec dpkg --extract {} / ";" -delete'
}

mkdir -p "$cache"
exec 9>"$root.lock"
flock 9
# The mirror drops superseded packages, so old package lists stop working.
[ ! -d "$root" ] || [ -z "$(find "$root" -maxdepth 0 -mtime +6)" ] || rm -rf "$root"
if [ ! -d "$root" ]; then
  rm -rf "$root.new"
  "$build" >&2
  # `cp` and `dpkg` leave older times.
  touch "$root.new"
  mv "$root.new" "$root"
fi
echo "$root"
