/** The driver of `ocf:nyx:redis`, for Redis 7 and 8. See `docs/guides/recipes/redis.md`. */
import { type DatabaseDriver, driverParameter } from '../driver.ts';
import { RedisServer } from './redis-server.ts';

const ACTION = { intervalMs: null, depth: 0, role: null, automatic: false };

export const redisDriver: DatabaseDriver = {
  metadata: {
    name: 'redis',
    version: '2.0',
    shortDescription: 'Manages a Redis primary and its replica',
    parameters: [
      driverParameter('config', 'The configuration file, which must set dir', '/etc/redis/redis.conf'),
      driverParameter('bin', 'The server program', '/usr/bin/redis-server'),
      driverParameter('client_bin', 'The client program', '/usr/bin/redis-cli'),
      driverParameter('user', 'The user that runs the server', 'redis'),
      driverParameter('rundir', 'The directory of the socket and the PID file', '/var/run/redis'),
      driverParameter('port', 'The port of the servers', '6379', 'integer'),
    ],
    actions: [
      ...['start', 'stop', 'promote', 'demote'].map((name) => ({ ...ACTION, name, timeoutMs: 120_000 })),
      { ...ACTION, name: 'monitor', role: 'Promoted', intervalMs: 5000, timeoutMs: 60_000 },
      { ...ACTION, name: 'monitor', role: 'Unpromoted', intervalMs: 6000, timeoutMs: 60_000 },
      // The agent of the earlier release connects its replica when it is notified of a promotion.
      { ...ACTION, name: 'notify', timeoutMs: 90_000 },
    ],
  },
  open: ({ parameters }) => new RedisServer(parameters),
};
