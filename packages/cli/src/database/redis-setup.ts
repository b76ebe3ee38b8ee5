/** Prepares a host for Redis. */
import type { DatabaseSetup } from './database-setup.ts';

const missing = (): never => {
  throw new Error('missing');
};

export const redisSetup: DatabaseSetup = {
  title: 'Redis',
  packages: 'redis-server',
  release: missing,
  hasUserData: missing,
  configure: missing,
  createUser: missing,
  retire: missing,
  resource: missing,
};
