/** Tests multiple-active=stop_unexpected for a resource that is active on two nodes. */
import { expect, it } from 'vitest';
import { type Done, did, PROBED, planOf, STARTED, smallCib } from '../small-cib.ts';

/** Returns the stops and starts that agents execute when the resource prefers the node `home`. */
const workWith = (home: string, onFirst: readonly Done[]): readonly string[] =>
  planOf(
    smallCib({
      nodes: ['n1', 'n2', 'n3'],
      resources: '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>',
      defaults: { 'multiple-active': 'stop_unexpected' },
      constraints: `<rsc_location id="l" rsc="web" node="${home}" score="1000"/>`,
      history: { n1: did('web', onFirst), n2: did('web', [STARTED]), n3: did('web', [PROBED]) },
    }),
  )
    .graph.actions.filter(({ kind }) => kind === 'start' || kind === 'stop')
    .map(({ kind, node }) => `${kind} ${node}`)
    .toSorted();

it('keeps the resource running on the expected node', () => {
  expect(workWith('n1', [STARTED])).toEqual(['stop n2']);
});

it('recovers the resource on the expected node if it has failed there', () => {
  const failed = { operation: 'monitor', intervalMs: 10_000, code: 1 };
  expect(workWith('n1', [STARTED, failed])).toEqual(['start n1', 'stop n1', 'stop n2']);
});

it('stops the resource on both nodes and starts it on a third if it is assigned there', () => {
  expect(workWith('n3', [STARTED])).toEqual(['start n3', 'stop n1', 'stop n2']);
});

it('does not reschedule the monitor of an unmanaged resource, which is not restarted', () => {
  const watched = did('web', [STARTED, { operation: 'monitor', intervalMs: 10_000 }]);
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `<primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
      <operations><op id="m" name="monitor" interval="10s"/></operations></primitive>`,
    defaults: { 'multiple-active': 'stop_unexpected', 'is-managed': 'false' },
    history: { n1: watched, n2: watched },
  });
  expect(planOf(cib).graph.actions.filter(({ kind }) => kind === 'monitor')).toEqual([]);
});
