#!/bin/sh
# Boots systemd as PID 1 of a host made of namespaces, in the caller's network namespace. The host's disk is an overlay
# of the directory BASE, and keeps its changes from one boot to the next.
#
#   systemd-host.sh NAME DISK SHARED REPOSITORY BASE
#
# DISK is a directory on a separate file system. The host sees SHARED as /mnt/shared, and REPOSITORY at the same path.
set -eu
name=$1 disk=$2 shared=$3 repository=$4 base=$5

# Remove the child cgroups that the previous boot left behind.
groups=$(awk '$3 == "cgroup2" { print $2; exit }' /proc/mounts)
group=$groups/$(basename "$shared")-$name
[ ! -e "$group" ] || find "$group" -depth -mindepth 1 -type d -exec rmdir {} +
mkdir -p "$group"
echo 0 >"$group/cgroup.procs"

exec unshare --pid --mount --uts --ipc --cgroup --fork --kill-child --propagation private \
  sh -euc '
name=$0 disk=$1 shared=$2 repository=$3 base=$4
root=$disk/root
[ -e "$root" ] || new=yes
mkdir -p "$disk/upper" "$disk/work" "$root"
mount -t overlay -o "lowerdir=$base,upperdir=$disk/upper,workdir=$disk/work" overlay "$root"
if [ "${new:-}" ]; then
  # Make it a fresh Debian installation, without the services, mounts and policies of this machine.
  rm -rf "$root"/etc/systemd/system/*.wants "$root/usr/sbin/policy-rc.d" "$root/etc/nyx" "$root/var/lib/nyx"
  # A disabled init script has K links. Without any link, systemctl could neither enable nor disable it.
  for link in "$root"/etc/rc?.d/S*; do [ ! -L "$link" ] || mv "$link" "${link%/*}/K${link##*/S}"; done
  : >"$root/etc/fstab"
  tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
  echo "$name" >"$root/etc/hostname"
  # The host has no terminals, and must not load modules into the kernel of this machine.
  for unit in getty.target systemd-modules-load.service openipmi.service; do ln -sf /dev/null "$root/etc/systemd/system/$unit"; done
  mkdir -p "$root/var/log/journal" "$root$repository" "$root/mnt/shared"
  # The site has no route to a mirror, so the download programs of apt run in the network namespace of this machine.
  : >"$root/mnt/machine-network"
  for method in http https; do
    printf "#!/bin/sh\nexec nsenter --net=/mnt/machine-network /usr/lib/apt/methods/$method\n" |
      install -D /dev/stdin "$root/usr/local/lib/apt/$method"
    echo "Dir::Bin::Methods::$method \"/usr/local/lib/apt/$method\";"
  done >"$root/etc/apt/apt.conf.d/machine-network"
  [ -e "$root/etc/hosts" ] || printf "127.0.0.1 localhost\n127.0.1.1 $name\n" >"$root/etc/hosts"
fi
mount --bind /run/netns/machine "$root/mnt/machine-network"
mount --bind "$repository" "$root$repository"
mount --bind "$shared" "$root/mnt/shared"
mount -t proc proc "$root/proc"
# The kernel is shared with this machine, so the host must not change its settings.
mount --bind "$root/proc/sys" "$root/proc/sys"
mount -o remount,bind,ro "$root/proc/sys"
[ ! -e "$root/proc/sysrq-trigger" ] || mount --bind /dev/null "$root/proc/sysrq-trigger"
mount -t sysfs -o ro sysfs "$root/sys"
mount -t cgroup2 cgroup2 "$root/sys/fs/cgroup"
for directory in dev run tmp; do mount -t tmpfs -o mode=755 tmpfs "$root/$directory"; done
chmod 1777 "$root/tmp"
cat /proc/sys/kernel/random/uuid >"$root/run/boot-id"
mount --bind "$root/run/boot-id" "$root/proc/sys/kernel/random/boot_id"
mkdir "$root/dev/pts" "$root/dev/shm" "$root/run/before"
for device in null zero full random urandom tty; do
  : >"$root/dev/$device"
  mount --bind "/dev/$device" "$root/dev/$device"
done
mount -t devpts -o newinstance,ptmxmode=0666,mode=620,gid=5 devpts "$root/dev/pts"
ln -s pts/ptmx "$root/dev/ptmx"
ln -s /proc/self/fd "$root/dev/fd"
: >"$root/dev/console"
cd "$root"
pivot_root . run/before
umount -l /run/before
# systemd does this only outside containers. Every mount is private until here, so none gets a peer on this machine.
mount --make-rshared /
exec env -i container=lxc PATH=/usr/sbin:/usr/bin:/sbin:/bin \
  /lib/systemd/systemd --unit=multi-user.target --log-target=journal --show-status=0
' "$name" "$disk" "$shared" "$repository" "$base"
