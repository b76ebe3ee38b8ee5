/** The driver for redis. */
import type { DatabaseDriver } from '../driver.ts';

export const redisDriver: DatabaseDriver = {
  metadata: { name: 'redis', version: '2.0', shortDescription: '', parameters: [], actions: [] },
  open() {
    throw new Error('missing');
  },
};
