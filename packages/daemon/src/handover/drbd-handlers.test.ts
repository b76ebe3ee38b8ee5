import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { NYX_HANDLER, withNyxHandler } from './drbd-edits.ts';
import { doubtfulHandlers } from './drbd-handlers.ts';

const [FENCE, UNFENCE] = ['crm-fence-peer.sh', 'crm-unfence-peer.sh'];
const STOCK = `/usr/lib/drbd/${FENCE}`;
const SCRIPTS = {
  wrapper: `logger lost\nexec ${STOCK}`,
  outer: 'exec SITE/wrapper',
  ban: '/usr/sbin/cibadmin --create',
  quoted: 'tool="/usr/sbin/cibadmin"\n"$tool" --create',
  own: `# This replaces ${STOCK}.\nSITE/own </dev/zero`,
  either: `pidof pacemakerd && exec ${STOCK}\nexec ${NYX_HANDLER} r0`,
};

it.each([
  ['a stock handler is replaced', `fence-peer ${STOCK}`, []],
  ['a wrapper needs Pacemaker', 'fence-peer SITE/wrapper', [FENCE]],
  ['so does the wrapper of a wrapper', 'outdate-peer "timeout 60 SITE/outer"', [FENCE]],
  ['so does a script that edits the CIB', 'fence-peer SITE/ban', ['cibadmin']],
  ['also through a variable', 'fence-peer SITE/quoted', ['cibadmin']],
  ['so does a chain', `after-resync-target "SITE/own; /usr/lib/drbd/${UNFENCE}"`, [UNFENCE]],
  ['a comment proves nothing', 'fence-peer SITE/own', [null]],
  ['a binary cannot be judged', 'fence-peer /bin/true', [null]],
  ['nor can a script for both cluster managers', 'fence-peer SITE/either', [null]],
  ['nor can a report that asks Pacemaker', 'split-brain "crm_mon -1 | mail root"', [null]],
  ['other notifications do not matter', 'split-brain SITE/own', []],
])('after the edit of the handover, %s', async (_, handler, expected) => {
  const site = mkdtempSync(join(tmpdir(), 'nyx-handlers-'));
  onTestFinished(() => rmSync(site, { recursive: true }));
  for (const [name, text] of Object.entries(SCRIPTS))
    writeFileSync(join(site, name), `#!/bin/sh\n${text.replaceAll('SITE', site)}\n`, { mode: 0o755 });
  const handlers = `handlers { ${handler.replaceAll('SITE', site)}; }`;
  for (const text of [`resource r0 { ${handlers} }`, `common { ${handlers} } resource r0 { }`]) {
    const found = await doubtfulHandlers(withNyxHandler(new Map([['/r0.res', text]]), 'r0'), ['r0']);
    expect(found.map(({ needs }) => needs)).toEqual(expected);
  }
});

it('finds an inherited stock handler only for a volume that has not overridden it', async () => {
  const files = new Map([
    ['/common.conf', `common { handlers { fence-peer ${STOCK}; } }`],
    ['/all.res', `resource r0 { handlers { fence-peer "${NYX_HANDLER} r0"; } } resource r1 { } resource other { }`],
  ]);
  expect(await doubtfulHandlers(files, ['r0', 'r1'])).toEqual([
    { volume: 'r1', path: '/common.conf', kind: 'fence-peer', needs: FENCE },
  ]);
});
