/** The files of a Pacemaker cluster, as editors save them, give the result of the clean files or name the cause. */
import { expect, test } from 'vitest';
import { importCluster } from '../src/index.ts';
import { filesOf, imported, NOW_MS, primitive } from './old-cluster.ts';

const clean = { ...filesOf({}), beside: false, nowMs: NOW_MS };

test.each([
  ['CRLF', (text: string) => text.replaceAll('\n', '\r\n')],
  ['CR', (text: string) => text.replaceAll('\n', '\r')],
  ['no-break spaces', (text: string) => text.replaceAll(' ', '\u00A0').replaceAll('\n', '\u3000\n')],
])('corosync.conf with %s is imported like the clean file', (_, saved) => {
  expect(importCluster({ ...clean, corosync: saved(clean.corosync) }).document).toBe(importCluster(clean).document);
});

test.each([
  ['two_node：1', 'column 9 is invisible, or only looks like ASCII: full-width colon'],
  ['two_node: 1\u200B', 'column 12 is invisible, or only looks like ASCII: zero-width space'],
])('the line %j of corosync.conf blocks the import with its cause', (quorum, cause) => {
  expect(imported({ quorum }).blockers).toContain(cause);
});

test('a no-break space in the markup of a CIB is named', () => {
  const cib = clean.cib.replace('<node ', '<node\u00A0');
  expect(() => importCluster({ ...clean, cib })).toThrow('no-break space (U+00A0)');
});

test('a look-alike character in a value of the CIB is kept and named', () => {
  const { configuration, risks } = imported({
    resources: primitive('files', 'ocf:heartbeat:Dummy', { state: '/srv\u00A0' }),
  });
  expect(configuration.resources).toMatchObject([{ parameters: { state: '/srv\u00A0' } }]);
  expect(risks).toContainEqual(expect.objectContaining({ message: expect.stringContaining('no-break space') }));
});
