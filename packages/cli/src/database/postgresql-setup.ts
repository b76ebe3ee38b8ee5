/** Prepares a host for PostgreSQL. */
import type { DatabaseSetup } from './database-setup.ts';

const missing = (): never => {
  throw new Error('missing');
};

export const postgresqlSetup: DatabaseSetup = {
  title: 'PostgreSQL',
  packages: 'postgresql',
  release: missing,
  hasUserData: missing,
  configure: missing,
  createUser: missing,
  retire: missing,
  resource: missing,
};
