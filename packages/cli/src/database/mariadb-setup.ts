/** Prepares a host for MariaDB. */
import type { DatabaseSetup } from './database-setup.ts';

const missing = (): never => {
  throw new Error('missing');
};

export const mariadbSetup: DatabaseSetup = {
  title: 'MariaDB',
  packages: 'mariadb-server',
  release: missing,
  hasUserData: missing,
  configure: missing,
  createUser: missing,
  retire: missing,
  resource: missing,
};
