#!/bin/sh
# Boots one lab machine. The script runs as PID 1 in new mount, network, PID, UTS and IPC namespaces, builds the
# machine's file system on top of the host's, and then executes the machine's init.
#
# A machine sees the host's programs. It has a private /run, /tmp and /dev, recreated at each boot, and a persistent
# disk with /var, /srv and a copy of /etc made at the first boot. The host's devices are hidden, so that the lab cannot
# arm the host's watchdog or touch its disks.
#
# Environment:
#   MACHINE   the host name
#   DISK      the directory of the machine's persistent files
#   USR       the directory that replaces /usr and has Nyx installed, or empty
#   LAB       the lab directory
#   POWER     the directory of the power controller's socket
#   SHARED    the directory that all machines share
#   PROGRAMS  the directory of the lab's programs
#   KEEP      host paths that must stay visible, one per line
#   CGROUP    the mount point for cgroup2, or empty
#   SERVICE   the command that init keeps running
set -eu
umask 022

hostname "$MACHINE"
mount -n -t proc proc /proc

stage=/mnt
mount -n -t tmpfs -o mode=755 tmpfs "$stage"
mkdir "$stage/run" "$stage/run/lock" "$stage/run/nyx-lab" "$stage/run/nyx-lab/power" "$stage/run/resource-agents"
mkdir -m 1777 "$stage/tmp"
mount -n --bind "$POWER" "$stage/run/nyx-lab/power"
mkdir "$stage/run/nyx-lab/shared"
mount -n --bind "$SHARED" "$stage/run/nyx-lab/shared"

if ! [ -e "$DISK/formatted" ]; then
  # Preserve file ownership only if the user namespace maps more than one user.
  owners=,ownership same_owner=--same-owner
  if [ "$(awk '{ sum += $3 } END { print sum }' /proc/self/uid_map)" -le 1 ]; then
    owners='' same_owner=--no-same-owner
  fi
  mkdir -p "$DISK/etc" "$DISK/srv/nyx" "$DISK/var"
  # Recreate the directories that packages created in /var, without their files.
  (cd / && find var -maxdepth 2 -type d -print0 2>/dev/null) |
    tar -C / --null --no-recursion -T - -cf - 2>/dev/null | tar -C "$DISK" $same_owner -xpf -
  mkdir -p "$DISK/var/log/nginx" "$DISK/var/lib/nginx" "$DISK/var/lib/nyx" "$DISK/var/lib/dpkg"
  ln -sfn /run "$DISK/var/run"
  ln -sfn /run/lock "$DISK/var/lock"
  # Skip files that this user cannot read.
  cp -dR "--preserve=mode,timestamps$owners" /etc/. "$DISK/etc" 2>/dev/null || true
  mkdir -p "$DISK/etc/nyx"
  echo "$MACHINE" >"$DISK/etc/hostname"
  cat "$LAB/hosts" >"$DISK/etc/hosts"
  : >"$DISK/formatted"
fi
for directory in etc srv var; do
  mkdir "$stage/$directory"
  mount -n --bind "$DISK/$directory" "$stage/$directory"
done
mount -n --bind "$DISK/etc-nyx" "$stage/etc/nyx"
mount -n --bind "$DISK/var-lib-nyx" "$stage/var/lib/nyx"
if [ -d /var/lib/dpkg ]; then mount -n --rbind /var/lib/dpkg "$stage/var/lib/dpkg"; fi

mkdir "$stage/dev" "$stage/dev/pts"
mkdir -m 1777 "$stage/dev/shm"
for device in null zero full random urandom tty; do
  : >"$stage/dev/$device"
  mount -n --bind "/dev/$device" "$stage/dev/$device"
done
mount -n -t devpts -o newinstance,ptmxmode=0666,mode=620 devpts "$stage/dev/pts"
# The model watchdog: see model-watchdog.ts.
mkfifo -m 600 "$stage/dev/watchdog"
ln -s pts/ptmx "$stage/dev/ptmx"
ln -s /proc/self/fd "$stage/dev/fd"
ln -s /proc/self/fd/0 "$stage/dev/stdin"
ln -s /proc/self/fd/1 "$stage/dev/stdout"
ln -s /proc/self/fd/2 "$stage/dev/stderr"

mkdir -p "$stage/usr-local-sbin"
cp -dR /usr/local/sbin/. "$stage/usr-local-sbin" 2>/dev/null || true
cp -R "$PROGRAMS/." "$stage/usr-local-sbin"
if [ -n "$USR" ]; then
  rm "$stage/usr-local-sbin/nyxd" "$stage/usr-local-sbin/nyxctl"
  mount -n --bind "$USR" /usr
fi

echo "$KEEP" | while IFS= read -r path; do
  case "$path" in
    /run/* | /tmp/* | /var/* | /srv/* | /etc/* | /dev/*)
      mkdir -p "$stage$path"
      mount -n --rbind "$path" "$stage$path"
      ;;
  esac
done

for directory in run tmp etc var srv dev; do mount -n --rbind "$stage/$directory" "/$directory"; done
mount -n --bind "$stage/usr-local-sbin" /usr/local/sbin

# Mount a new /sys, because the host's does not show this machine's network interfaces. A new /sys has no control
# groups, so mount the machine's own if it has any, and otherwise the host's, which this user cannot modify.
mkdir "$stage/cgroup"
mount -n --rbind /sys/fs/cgroup "$stage/cgroup"
if mount -n -t sysfs sysfs /sys 2>/dev/null; then
  if [ -z "$CGROUP" ]; then
    mount -n --rbind "$stage/cgroup" /sys/fs/cgroup
  else
    if [ "$CGROUP" != /sys/fs/cgroup ]; then
      mount -n -t tmpfs -o mode=755 tmpfs /sys/fs/cgroup
      mkdir -p "$CGROUP"
    fi
    mount -n -t cgroup2 cgroup2 "$CGROUP"
  fi
fi
umount -n -l "$stage"

# On reading "plug", the controller connects the network and replies with one line per interface.
echo plug
ip link set lo up
while read -r interface address prefix; do
  [ "$interface" != end ] || break
  ip address add "$address/$prefix" broadcast + dev "$interface"
  ip link set "$interface" up
done
if [ -x /usr/local/sbin/machine-ready ]; then /usr/local/sbin/machine-ready; fi
# A test can add commands that every boot must run, such as the work of systemd-tmpfiles.
if [ -e /srv/at-boot ]; then sh -e /srv/at-boot >&2; fi
echo ready

exec env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8 \
  SERVICE="$SERVICE" sh /usr/local/sbin/machine-init </dev/null
