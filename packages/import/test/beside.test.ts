/** Tests how a later import updates the configuration of an observer. */
import { expect, it } from 'vitest';
import { asManaging, asObserving, importCluster, withApiPort, withNewImport } from '../src/index.ts';
import { filesOf, primitive } from './old-cluster.ts';

const importWith = (fake: string): string =>
  importCluster({
    ...filesOf({ resources: primitive('web', 'ocf:heartbeat:Dummy', { fake }) }),
    beside: true,
    nowMs: 0,
  }).document;
const [FIRST, LATER] = [importWith('first'), importWith('later')];
const EDIT = 'time-zone: Asia/Tokyo\n';

it("takes Pacemaker's changes, also one that is reverted, and keeps the edits of other sections", () => {
  const merged = withNewImport(FIRST + EDIT, LATER);
  expect(merged).toEqual({ document: LATER + EDIT, changed: ['resources'], conflicts: [] });
  expect(withNewImport(merged.document, FIRST).document).toBe(FIRST + EDIT);
});

it('reports a conflict only if both have changed a section, and differently', () => {
  const edited = FIRST.replace('fake: first', 'fake: edited');
  expect(withNewImport(edited, FIRST).document).toBe(edited);
  expect(withNewImport(edited, LATER).conflicts).toEqual(['resources']);
  expect(withNewImport(edited, importWith('edited')).conflicts).toEqual([]);
});

it("keeps Nyx's edits through a rollback and a second handover, and frees pcsd's port", () => {
  const managing = withApiPort(asManaging(LATER), 2225, 2224);
  expect(withNewImport(asObserving(managing, FIRST), FIRST).document).toMatch(/port: 2225.*fake: later/s);
});
