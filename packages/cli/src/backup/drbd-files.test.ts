import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { configurationIn } from './backup-file.ts';
import { planDrbdRestore, requireComparedDisks } from './drbd-files.ts';

const SAVED = Buffer.from('# \x83f\x81[\x83^\nresource r0 { disk /dev/sdb; }\n', 'latin1');

it.each<[string, (path: string) => void, 'in place' | 'aside' | 'nowhere']>([
  ['is missing', () => {}, 'in place'],
  ['is the same', (path) => writeFileSync(path, SAVED), 'nowhere'],
  ['names another disk', (path) => writeFileSync(path, 'resource r0 { disk /dev/sdc; }'), 'aside'],
  ['is a dangling link', (path) => symlinkSync('nowhere', path), 'aside'],
  ['has another name', (path) => writeFileSync(`${path}.other`, 'resource r0 { }'), 'aside'],
])("if the host's file %s, the backup's bytes go to the right place", (_, prepare, place) => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-drbd-files-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, 'r0.res');
  prepare(path);
  const copy = join('/aside', path);
  expect(planDrbdRestore({ [path]: SAVED.toString('base64') }, [path, `${path}.other`], '/aside')).toEqual({
    files: place === 'nowhere' ? [] : [{ path: place === 'aside' ? copy : path, text: SAVED }],
    conflicts: place === 'aside' ? [{ path, copy }] : [],
  });
});

it.each([
  ['5 10 1000 10000', '', false],
  ['5 10 1000 10000', 'Consistent/DUnknown', false],
  ['5 10 1000 10000', 'UpToDate/UpToDate', true],
  ['5 10 1000 10000', 'Inconsistent/UpToDate', true],
  ['0 10 1000 10000', '', true],
])('with the scores %s and the disk states "%s", the restore continues: %s', async (scores, states, continues) => {
  const document = `cluster: nyx\nnodes:\n  a: { id: 1, links: [10.1.0.1] }\nfencing: unfenced\nresources:
  data: { agent: ocf:linbit:drbd, parameters: { drbd_resource: r0, adjust_master_score: ${scores} } }\n`;
  const checked = requireComparedDisks(configurationIn(document, 'the test'), async () => states);
  await (continues ? expect(checked).resolves.toBeUndefined() : expect(checked).rejects.toThrow('outdated data'));
});
