/** Connects the Redis recipe to the test of the recipes. */
import { SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import { type Database, PASSWORD } from './database.ts';

const CLIENT = `REDISCLI_AUTH=${PASSWORD} redis-cli`;

/**
 * A write counts as acknowledged if `WAIT` confirms the replica, or if the primary has been told to write alone. The rest is
 * the window that the recipe states. The script does not use `redis-cli`, which would reconnect after a failover and send the
 * `WAIT` to a server that never saw the write.
 */
const WRITE = `exec 3<>/dev/tcp/${SERVICE_ADDRESS}/6379 || exit
ask() { printf '%s\\r\\n' "$1" >&3 && for ((i = 0; i < \${2:-1}; i++)); do read -r reply <&3 || return; done; }
ask 'AUTH ${PASSWORD}' || exit
while read -r n && ask "SADD written $n" && [[ $reply == :* ]] && ask 'CONFIG GET min-replicas-to-write' 5; do
  [[ $reply == 0* ]] || { ask 'WAIT 1 1000' && [[ $reply == :1* ]]; } || exit
  echo "$n"
done`;

export const redis: Database = {
  id: 'redis',
  port: 6379,
  directory: '/var/lib/redis',
  pidFile: '/run/redis/redis-server.pid',
  prepare: `echo ${PASSWORD} | nyxctl secret set redis`,
  createTable: '',
  write: WRITE,
  read: `${CLIENT} -h ${SERVICE_ADDRESS} smembers written`,
  grow: (mebibytes) =>
    `for n in $(seq ${mebibytes}); do head -c 1M /dev/urandom | ${CLIENT} -x set "ballast-$$-$n"; done`,
  stopApplying: { begin: `${CLIENT} client pause 3600000 write`, end: `${CLIENT} client unpause || true` },
  delayReplica: `${CLIENT} client pause 15000 write`,
  backup: `${CLIENT} --rdb /tmp/backup.rdb </dev/null >/dev/null 2>&1 &`,
  erase: 'rm -r /var/lib/redis/*',
  loseData: 'rm -rf /var/lib/redis/appendonlydir /var/lib/redis/dump.rdb',
};
