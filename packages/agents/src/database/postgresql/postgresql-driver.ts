/** The driver for postgresql. */
import type { DatabaseDriver } from '../driver.ts';

export const postgresqlDriver: DatabaseDriver = {
  metadata: { name: 'postgresql', version: '2.0', shortDescription: '', parameters: [], actions: [] },
  open() {
    throw new Error('missing');
  },
};
