#!/bin/sh
# Runs a Docker engine until it gets SIGTERM, and then undoes what the engine has changed on this host: its cgroups with their
# real-time budget, its bridges, its firewall rules and IP forwarding. Exits with the status of dockerd.
#
#   engine.sh DIRECTORY
set -u
directory=$1
group=nyx-chaos
runtime=/run/nyx-chaos
cpu=/sys/fs/cgroup/cpu/$group

bridges() { ls /sys/class/net | grep -Ex 'docker0|br-[0-9a-f]{12}'; }
# A table that is named is printed even if it is empty, so that restoring it removes Docker's rules.
rules() { for table in filter nat raw; do "$1-save" -t $table; done; }
bridges_before=$(bridges)
rules_before=$(rules iptables)
rules6_before=$(rules ip6tables)
forwarding_before=$(cat /proc/sys/net/ipv4/ip_forward)

# With cgroup version 1, all containers together would get the CPU share of one process, and no real-time budget.
set --
if [ -e /sys/fs/cgroup/cpu/cpu.shares ]; then
  mkdir -p $cpu
  echo 16384 >$cpu/cpu.shares
  [ ! -e $cpu/cpu.rt_runtime_us ] || echo 900000 >$cpu/cpu.rt_runtime_us
  set -- --cgroup-parent /$group
fi

dockerd --data-root "$directory/data" --exec-root $runtime --pidfile "$directory/pid" --host unix:///var/run/docker.sock "$@" &
engine=$!
trap 'kill $engine' TERM INT HUP
# A signal interrupts the wait.
until wait $engine; status=$?; ! kill -0 $engine 2>/dev/null; do :; done

# The kernel returns the budget of a removed cgroup only later.
[ ! -d $cpu ] || find $cpu -depth -type d -exec sh -c '[ ! -e "$0/cpu.rt_runtime_us" ] || echo 0 >"$0/cpu.rt_runtime_us"' {} \;
for each in /sys/fs/cgroup/*/$group; do [ ! -d "$each" ] || find "$each" -depth -type d -delete; done
for each in $(bridges); do echo "$bridges_before" | grep -qx "$each" || ip link delete "$each"; done
echo "$rules_before" | iptables-restore
echo "$rules6_before" | ip6tables-restore
echo "$forwarding_before" >/proc/sys/net/ipv4/ip_forward
findmnt --list --noheadings --output TARGET | grep "^$runtime/" | xargs -r umount
rm -rf --one-file-system $runtime
exit $status
