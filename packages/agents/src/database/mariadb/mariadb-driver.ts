/** The driver for mariadb. */
import type { DatabaseDriver } from '../driver.ts';

export const mariadbDriver: DatabaseDriver = {
  metadata: { name: 'mariadb', version: '2.0', shortDescription: '', parameters: [], actions: [] },
  open() {
    throw new Error('missing');
  },
};
