/** Connects the Redis recipe to the test of the recipes. */
import { SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import { type Database, PASSWORD } from './database.ts';

const CLIENT = `REDISCLI_AUTH=${PASSWORD} redis-cli`;

/**
 * A write counts as acknowledged when `WAIT` has returned a number, even 0. The script does not use `redis-cli`, which
 * would reconnect after a failover and send the `WAIT` to a server that never saw the write.
 */
const WRITE = `exec 3<>/dev/tcp/${SERVICE_ADDRESS}/6379 || exit
ask() { printf '%s\\r\\n' "$1" >&3 && read -r reply <&3 && [[ $reply == [+:]* ]]; }
ask 'AUTH ${PASSWORD}' || exit
while read -r n && ask "SADD written $n" && ask 'WAIT 1 1000'; do echo "$n"; done`;

export const redis: Database = {
  id: 'redis',
  write: WRITE,
  read: `${CLIENT} -h ${SERVICE_ADDRESS} smembers written`,
  kill: 'kill -KILL "$(cat /run/redis/redis-server.pid)"',
  erase: 'rm -r /var/lib/redis/*',
  directory: '/var/lib/redis',
  loseData: 'rm -rf /var/lib/redis/appendonlydir /var/lib/redis/dump.rdb',

  sortKeyOf: (description) => (description === 'unused' ? '' : description),

  async setUp(pair) {
    for (const node of pair.nodes) await pair.runBlock(node, 'redis.conf');
  },

  async isReplicating(pair, { replica }) {
    const info = await pair.ask(replica, `${CLIENT} info`);
    const wanted = ['master_link_status:up', 'aof_rewrite_in_progress:0', 'aof_rewrite_scheduled:0'];
    return wanted.every((line) => info.includes(line));
  },

  async switchOver(pair, { primary }) {
    await pair.runLine(primary, 'nyxctl move redis');
  },

  async promoteStale(pair, replica) {
    await pair.runBlock(replica, '--promotion');
  },
};
