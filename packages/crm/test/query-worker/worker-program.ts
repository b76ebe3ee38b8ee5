/** A query worker for tests, in which inspecting certain files is slow, loops forever, blocks or exhausts memory. */
import { serveQueries } from '../../src/query-worker/index.ts';

const ENDLESS_FILE = '/endless';
const HANGING_FILE = '/hanging';
const LABORIOUS_FILE = '/laborious';
const LABOUR_MS = 1500;
const HEAVY_FILE = '/heavy';

serveQueries({
  files: {
    inspect(path) {
      const heavy: unknown[] = [];
      while (path === HEAVY_FILE) heavy.push(new Array(1_000_000).fill(0));
      while (path === ENDLESS_FILE);
      if (path === HANGING_FILE) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
      const before = process.threadCpuUsage();
      while (path === LABORIOUS_FILE && process.threadCpuUsage(before).user < LABOUR_MS * 1000);
      return { kind: 'file', sizeBytes: 32, exposure: 'private' };
    },
  },
});
