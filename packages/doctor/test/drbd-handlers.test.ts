/** Tests that Pacemaker's handlers are found in every file that DRBD reads. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { pacemakerHandlersIn } from '../src/io/drbd-handlers.ts';

it('finds handlers in resource files and included files, but not in comments', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-drbd-handlers-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  expect(await pacemakerHandlersIn(directory)).toEqual([]);
  mkdirSync(join(directory, 'drbd.d'));
  const files = {
    'drbd.conf': `include "drbd.d/*.res";\ninclude "${directory}/site.*";`,
    'site.inc': 'include "drbd.conf";\ncommon { handlers { unfence-peer "/usr/lib/drbd/crm-unfence-peer.sh"; } }',
    'drbd.d/global_common.conf': '# fence-peer "/usr/lib/drbd/crm-fence-peer.sh";',
    'drbd.d/old.res': 'resource old { handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh"; } }',
    'drbd.d/new.res': 'resource new { handlers { fence-peer "/run/nyx/programs/drbd-fence-peer new"; } }',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  expect(await pacemakerHandlersIn(directory)).toEqual([
    { path: join(directory, 'drbd.d/old.res'), handler: 'crm-fence-peer.9.sh' },
    { path: join(directory, 'site.inc'), handler: 'crm-unfence-peer.sh' },
  ]);
});
