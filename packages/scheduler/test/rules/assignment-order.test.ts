/** Tests the order in which resources are assigned to nodes. */
import { expect, it } from 'vitest';
import { changesOf, did, PROBED, smallCib } from '../small-cib.ts';

const primitive = (id: string, priority: string): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="${id}-meta">
  <nvpair id="${id}-priority" name="priority" value="${priority}"/></meta_attributes></primitive>`;

it('assigns the resource with the higher priority first, regardless of configuration order', () => {
  const resources = primitive('low', '0') + primitive('high', '1');
  const known = did('low', [PROBED]) + did('high', [PROBED]);
  const cib = smallCib({ nodes: ['n1', 'n2'], resources, history: { n1: known, n2: known } });
  expect(changesOf(cib)).toContain('Start high n1');
});
