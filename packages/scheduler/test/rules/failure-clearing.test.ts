/** Tests that a failure is cleared when the resource's parameters have changed since the failed operation. */
import { describe, expect, it } from 'vitest';
import { actionsOf, changesOf, type Done, did, PROBED, STARTED, smallCib } from '../small-cib.ts';

const WEB = `<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="meta">
  <nvpair id="t" name="migration-threshold" value="3"/></meta_attributes>
  <operations><op id="m" name="monitor" interval="10s"/></operations></primitive>`;
const FAILED: Done = { operation: 'monitor', code: 1, intervalMs: 10_000 };
const FAILED_WITH_OLD_PARAMETERS: Done = { ...FAILED, parameters: { old: '1' } };

const cib = (failure: Done): string =>
  smallCib({
    nodes: ['n1', 'n2'],
    resources: WEB,
    history: {
      n1: did('web', [PROBED, STARTED, failure]).replace('id="web-2"', 'id="web_last_failure_0"'),
      n2: did('web', [PROBED]),
    },
    transient: { n1: { 'fail-count-web_monitor_10000': '3' } },
  }).replace('name="fail-count-web_monitor_10000"', 'name="fail-count-web#monitor_10000"');

describe('a resource that has reached its migration threshold', () => {
  it('moves to another node', () => {
    expect(changesOf(cib(FAILED))).toEqual(['Recover web n1 n2']);
  });

  it('recovers in place and has its fail count cleared if its parameters have changed', () => {
    expect(changesOf(cib(FAILED_WITH_OLD_PARAMETERS))).toEqual(['Recover web n1']);
    expect(actionsOf(cib(FAILED_WITH_OLD_PARAMETERS))).toContain('web_clear_failcount_0@n1');
  });
});

it('does not clear the failure of an orphaned resource on a node that will be fenced for that failure', () => {
  const device = '<primitive id="power" class="stonith" type="fence_dummy"/>';
  const stuck: Done = { operation: 'stop', code: 1 };
  const document = smallCib({
    nodes: ['n1', 'n2'],
    options: { 'stonith-enabled': 'true' },
    resources: device,
    history: { n1: did('gone', [STARTED, stuck]) },
    transient: { n1: { 'fail-count-gone_stop_0': 'INFINITY' } },
  }).replace('name="fail-count-gone_stop_0"', 'name="fail-count-gone#stop_0"');
  expect(changesOf(document)).toContain('Fence off n1');
  expect(actionsOf(document).filter((action) => action.includes('clear_failcount'))).toEqual([]);
});

it('does not clear the failure of a reconfigured resource on a node that will be fenced for another resource', () => {
  const device = '<primitive id="power" class="stonith" type="fence_dummy"/>';
  const document = smallCib({
    nodes: ['n1'],
    options: { 'stonith-enabled': 'true' },
    resources: `${device}${WEB}<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>`,
    history: {
      n1:
        did('web', [STARTED, FAILED_WITH_OLD_PARAMETERS]).replace('id="web-1"', 'id="web_last_failure_0"') +
        did('db', [STARTED, { operation: 'stop', code: 1 }]),
    },
  });
  expect(changesOf(document)).toContain('Fence off n1');
  expect(actionsOf(document)).not.toContain('web_clear_failcount_0@n1');
});

describe('a pending operation', () => {
  const web = `<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="meta">
    <nvpair id="t" name="failure-timeout" value="10min"/></meta_attributes></primitive>`;
  const begun = (secondsAgo: number): string =>
    smallCib({
      nodes: ['n1', 'n2'],
      resources: web,
      history: {
        n1: did('web', [{ operation: 'start', code: 193, status: -1, secondsAgo }]),
        n2: did('web', [PROBED]),
      },
    });

  it.each([60, 3600])('is treated as still running after %i s, whatever the failure-timeout', (seconds) => {
    expect(actionsOf(begun(seconds))).toEqual(['web_start_0@n1']);
  });
});
