/** Tests how the loss of a ticket affects running resources. */
import { expect, it } from 'vitest';
import { changesOf, did, PROBED, STARTED, smallCib } from '../small-cib.ts';

const DEVICE = 'class="stonith" type="fence_dummy"';

it.each([
  ['', 'Fence reboot n1'],
  ['rsc-role="Started"', 'Fence reboot n1'],
  ['rsc-role="Promoted"', 'Fence reboot n1'],
  ['rsc-role="Unpromoted"', 'Recover a Promoted n1 Started'],
])('a promoted resource that needs a ticket with %s: %s', (role, change) => {
  const promoted = [STARTED, { operation: 'monitor', code: 8, intervalMs: 10_000 }];
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    options: { 'stonith-enabled': 'true' },
    resources: `<primitive id="s" ${DEVICE}/><primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/>`,
    constraints: `<rsc_ticket id="t" rsc="a" ${role} ticket="T" loss-policy="fence"/>`,
    history: { n1: did('a', promoted), n2: did('a', [PROBED]) + did('s', [STARTED], DEVICE) },
  });
  expect(changesOf(cib)).toContain(change);
});
