import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { canSwapToDisk } from '../src/io/swap.ts';

it.each([
  [[], 'max', false],
  [['/dev/zram0'], 'max', false],
  [['/dev/zram0', '/swapfile'], 'max', true],
  [['/dev/sda2'], '0', false],
])('with the swap areas %j and the limit %s, the heap can reach a disk: %s', async (areas, limit, expected) => {
  const root = mkdtempSync(join(tmpdir(), 'nyx-swap-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries({
    'proc/swaps': ['Filename Type Size Used Priority', ...areas.map((area) => `${area} partition 1024 0 -2`)].join(
      '\n',
    ),
    'proc/self/cgroup': '0::/system.slice/nyxd.service',
    'sys/fs/cgroup/system.slice/nyxd.service/memory.swap.max': limit,
  })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), `${text}\n`);
  }
  expect(await canSwapToDisk(root)).toBe(expected);
});
