/** What `nyxctl restore` refuses before it writes anything; on hosts it is tried in `test/namespaces/joining.test.ts`. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { nyxctlBed } from './nyxctl-bed.ts';

const document = 'cluster: nyx\nnodes:\n  no-such-host: { id: 1, links: [10.1.0.1] }\nfencing: unfenced\n';

it.each([
  ['a backup that may be from before the other nodes', {}, [], 'would run twice'],
  ['a backup of another host', {}, ['--alone'], 'is not in the backup'],
  ['a damaged backup', null, [], 'is no backup'],
])('refuses %s', async (_, secrets, options, words) => {
  const bed = nyxctlBed();
  onTestFinished(() => bed.remove());
  const path = join(bed.directory, 'backup');
  writeFileSync(path, JSON.stringify({ format: 'nyx-backup 1', document, key: '', secrets }));
  const { stderr } = await bed.ask('restore', path, ...options);
  expect(stderr.replace(/\s+/g, ' ')).toContain(words);
});
