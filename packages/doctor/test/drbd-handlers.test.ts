/** Tests that Pacemaker's handlers are found in every file that DRBD reads. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { misnamedSectionsIn, pacemakerHandlersIn } from '../src/io/drbd-handlers.ts';

it('finds handlers in resource files and included files, but not in comments or unused files', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-drbd-handlers-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  expect(await pacemakerHandlersIn(directory)).toEqual([]);
  mkdirSync(join(directory, 'drbd.d'));
  const files = {
    'drbd.conf': `include "drbd.d/*.res";\ninclude "${directory}/site.*";`,
    'site.inc': 'include "drbd.conf";\ncommon { handlers { unfence-peer "/usr/lib/drbd/crm-unfence-peer.sh"; } }',
    'drbd.d/unused.conf': 'resource new { handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.sh"; } }',
    'drbd.d/comment.res': '# fence-peer "/usr/lib/drbd/crm-fence-peer.sh";',
    'drbd.d/old.res': 'resource old { handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh"; } }',
    'drbd.d/new.res': 'resource new { handlers { fence-peer "/run/nyx/programs/drbd-fence-peer new"; } }',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  expect(await pacemakerHandlersIn(directory)).toEqual([
    { path: join(directory, 'drbd.d/old.res'), handler: 'crm-fence-peer.9.sh' },
    { path: join(directory, 'site.inc'), handler: 'crm-unfence-peer.sh' },
  ]);
});

it('finds the section of a renamed host by its address', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-drbd-handlers-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, 'drbd.conf');
  writeFileSync(
    path,
    'resource r { on a { volume 0 { disk /dev/b; } address 10.0.0.1:7788; } on b { address ipv6 [fd00::2]:7788; } }',
  );
  expect(await misnamedSectionsIn(directory, 'a', ['10.0.0.1'])).toEqual([]);
  expect(await misnamedSectionsIn(directory, 'new', ['10.0.0.1'])).toEqual([{ path, name: 'a' }]);
  expect(await misnamedSectionsIn(directory, 'a', ['fd00::2'])).toEqual([{ path, name: 'b' }]);
});
