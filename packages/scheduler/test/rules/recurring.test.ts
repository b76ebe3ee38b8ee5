/** Tests which recurring operations a plan starts, keeps and cancels. */
import { describe, expect, it } from 'vitest';
import { actionsOf, type Done, did, PROBED, planOf, STARTED, smallCib } from '../small-cib.ts';

const web = (
  role: string,
  meta = '',
): string => `<primitive id="web" class="ocf" provider="heartbeat" type="Dummy">${meta}
  <operations><op id="m" name="monitor" interval="11s" role="${role}"/></operations></primitive>`;
const MONITORED = { operation: 'monitor', intervalMs: 11_000 };
const changed = { parameters: { old: '1' } };

describe('a monitor for a role that the resource no longer has', () => {
  const plan = (role: string, start: object, monitor: object) =>
    actionsOf(
      smallCib({
        nodes: ['n1'],
        resources: web(role),
        history: { n1: did('web', [PROBED, { ...STARTED, ...start }, { ...MONITORED, ...monitor }]) },
      }),
    );

  it('is canceled', () => {
    expect(plan('Unpromoted', {}, {})).toEqual(['web_cancel-monitor_11000@n1']);
  });

  it('is not canceled if the resource stops, because the stop ends it', () => {
    expect(plan('Unpromoted', changed, {})).toEqual(['web_start_0@n1', 'web_stop_0@n1']);
  });

  it('is canceled even if its parameters have changed', () => {
    expect(plan('Unpromoted', {}, changed)).toEqual(['web_cancel-monitor_11000@n1']);
  });
});

describe('a monitor for role Stopped', () => {
  it('is canceled on the node where the resource runs', () => {
    const history = { n1: did('web', [PROBED, STARTED, MONITORED]) };
    expect(actionsOf(smallCib({ nodes: ['n1'], resources: web('Stopped'), history }))).toEqual([
      'web_cancel-monitor_11000@n1',
    ]);
  });

  it('waits for the probe even if the resource is unmanaged, because it may be running', () => {
    const unmanaged = '<meta_attributes id="u"><nvpair id="i" name="is-managed" value="false"/></meta_attributes>';
    const { edges } = planOf(smallCib({ nodes: ['n1'], resources: web('Stopped', unmanaged) })).graph;
    expect(edges.map(({ first, then }) => [first, then])).toEqual([['web_monitor_0@n1', 'web_monitor_11000@n1']]);
  });

  it('is ignored for instances of an anonymous clone', () => {
    const history = { n1: did('web', [PROBED, STARTED]), n2: did('web', [PROBED]) };
    const resources = `<clone id="webs">${web('Stopped')}</clone>`;
    const constraints = '<rsc_location id="l" rsc="webs" node="n2" score="-INFINITY"/>';
    expect(actionsOf(smallCib({ nodes: ['n1', 'n2'], resources, constraints, history }))).toEqual([]);
  });

  it('runs on the other nodes while the node of the resource is in maintenance mode', () => {
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: web('Stopped'),
      history: { n1: did('web', [PROBED, STARTED]), n2: did('web', [PROBED]) },
      transient: { n1: { maintenance: 'true' } },
    });
    expect(actionsOf(cib)).toEqual(['web_monitor_11000@n2']);
  });
});

describe('a resource active on two nodes, one of them in maintenance mode', () => {
  it('keeps its monitor on the other node', () => {
    const running = did('web', [PROBED, STARTED, MONITORED]);
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: web('Started'),
      history: { n1: running, n2: running },
      transient: { n1: { maintenance: 'true' } },
    });
    expect(actionsOf(cib)).not.toContain('web_cancel-monitor_11000@n2');
  });
});

describe('a resource that is blocked because its colocation primary cannot start', () => {
  const dummy = (id: string, meta = ''): string =>
    `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy">${meta}
      <operations><op id="${id}-m" name="monitor" interval="10s"/></operations></primitive>`;
  const never = '<meta_attributes id="t"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>';
  const plan = (ids: readonly string[], constraints = ''): readonly string[] =>
    actionsOf(
      smallCib({
        nodes: ['n1'],
        resources: ids.map((id) => dummy(id, id === 'disk' ? never : '')).join(''),
        constraints: `<rsc_order id="o" first="disk" then="files"/>
          <rsc_colocation id="c" rsc="web" with-rsc="files" score="INFINITY"/>${constraints}`,
        history: { n1: ids.map((id) => did(id, [PROBED])).join('') },
      }),
    );

  it('is not monitored, regardless of configuration order', () => {
    expect(plan(['disk', 'files', 'web'])).toEqual([]);
    expect(plan(['web', 'disk', 'files'])).toEqual([]);
  });

  it('blocks resources ordered after it, regardless of configuration order', () => {
    const order = '<rsc_order id="o2" first="web" then="mail"/>';
    expect(plan(['web', 'disk', 'files', 'mail'], order)).toEqual([]);
    expect(plan(['mail', 'web', 'disk', 'files'], order)).toEqual([]);
  });
});

describe('a monitor whose failure has expired', () => {
  const expiring = { 'failure-timeout': '60' };
  const failed = { ...MONITORED, code: 1 };
  const pending = { ...MONITORED, code: 193, status: -1, secondsAgo: 5 };
  const plan = (records: readonly Done[], transient: Record<string, string>): readonly string[] =>
    actionsOf(
      smallCib({
        nodes: ['n1'],
        resources: `<clone id="c">${web('Unpromoted')}</clone>`,
        defaults: { ...expiring, promotable: 'true' },
        history: { n1: did('web', [STARTED, ...records]) },
        transient: { n1: transient },
      }),
    );

  it.each([
    ['alone', [failed]],
    ['and pending again', [failed, pending]],
  ])('still causes the recovery that has not begun (%s)', (_, records) => {
    const recovery = ['web:0_start_0@n1', 'web:0_stop_0@n1'];
    expect(plan(records, {})).toEqual(['web:0_monitor_11000@n1', ...recovery]);
    expect(plan(records, { 'master-web': '10' })).toEqual(['web:0_promote_0@n1', ...recovery]);
  });

  it('ends with the stop of the recovery if it is for role Stopped', () => {
    const history = { n1: did('web', [PROBED, { ...failed, expected: 7 }]) };
    expect(actionsOf(smallCib({ nodes: ['n1'], resources: web('Stopped'), defaults: expiring, history }))).toEqual([
      'web_start_0@n1',
      'web_stop_0@n1',
    ]);
  });
});

describe('a monitor in a disabled cloned group', () => {
  const resources = `<clone id="c"><meta_attributes id="t"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>
    <group id="g">${web('Started')}</group></clone>`;

  it('ends with the stop if it is no longer configured', () => {
    const history = { n1: did('web', [STARTED, { ...MONITORED, intervalMs: 7000 }]) };
    expect(actionsOf(smallCib({ nodes: ['n1'], resources, history }))).toEqual(['web:0_stop_0@n1']);
  });
});
