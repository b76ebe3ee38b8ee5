/** Tests shutdown-lock, which locks a resource to the node where it was active when that node shut down. */
import { expect, it } from 'vitest';
import { readCib, schedule } from '../../src/index.ts';
import { actionsOf, changesOf, did, NOW_SECONDS, PROBED, STARTED, smallCib } from '../small-cib.ts';

it('a lock also keeps the resource off nodes that are allowed only by a constraint', () => {
  const plan = (lock: string): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1', 'n2'],
        options: { 'shutdown-lock': lock, 'symmetric-cluster': 'false' },
        resources: '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>',
        constraints: '<rsc_location id="l" rsc="web" node="n2" score="100"/>',
        history: { n1: did('web', [STARTED]), n2: did('web', [PROBED]) },
        transient: { n1: { shutdown: '1782860000' } },
      }),
    );
  expect(plan('false')).toEqual(['Move web n1 n2']);
  expect(plan('true')).toEqual(['Stop web n1']);
});

it('clears the lock if the resource is active again', () => {
  const active = (history: Readonly<Record<string, string>>): readonly string[] =>
    actionsOf(
      smallCib({
        nodes: ['n1', 'n2'],
        options: { 'shutdown-lock': 'true' },
        resources: '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>',
        history,
      }),
    );
  const locked = did('web', [{ operation: 'stop' }]).replace(
    '<lrm_resource ',
    '<lrm_resource shutdown-lock="1782860000" ',
  );
  expect(active({ n1: locked, n2: did('web', [STARTED]) })).toEqual(['web_lrm_delete_0@n1']);
  expect(active({ n1: locked, n2: did('web', [PROBED]) })).toEqual(['web_start_0@n1']);
});

it('clears the lock on an offline node whose history shows the resource as active', () => {
  const lock = (text: string): string => text.replace('<lrm_resource ', '<lrm_resource shutdown-lock="1782860000" ');
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    options: { 'shutdown-lock': 'true' },
    resources: '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>',
    history: { n1: lock(did('web', [STARTED])), n2: did('web', [PROBED]) },
  }).replace(
    'uname="n1" in_ccm="true" crmd="online" join="member" expected="member"',
    'uname="n1" in_ccm="false" crmd="offline" join="down" expected="down"',
  );
  expect(actionsOf(cib)).toEqual(['web_lrm_delete_0@n1']);
});

it('does not lock clone instances', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    options: { 'shutdown-lock': 'true' },
    resources: '<clone id="c"><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></clone>',
    history: {
      n1: did('web', [STARTED]).replace('<lrm_resource ', '<lrm_resource shutdown-lock="1782860000" '),
      n2: did('web', [STARTED]),
    },
  });
  expect(actionsOf(cib)).toEqual([]);
});

it('a lock expires at the recheck time of the plan', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    options: { 'shutdown-lock': 'true', 'shutdown-lock-limit': '1h' },
    resources: '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>',
    history: {
      n1: did('web', [{ operation: 'stop' }]).replace(
        '<lrm_resource ',
        `<lrm_resource shutdown-lock="${NOW_SECONDS - 600}" `,
      ),
      n2: did('web', [PROBED]),
    },
  }).replace(
    'in_ccm="true" crmd="online" join="member" expected="member"',
    'in_ccm="false" crmd="offline" join="down"',
  );
  const planAt = (nowMs: number) => schedule(readCib(cib, { nowMs }));
  const startsAt = (nowMs: number): readonly string[] =>
    planAt(nowMs).graph.actions.flatMap(({ kind, id }) => (kind === 'start' ? [id] : []));
  const next = planAt(NOW_SECONDS * 1000).recheckAtMs ?? 0;
  expect(startsAt(next - 1)).toEqual([]);
  expect(startsAt(next)).toEqual(['web_start_0@n2']);
});
