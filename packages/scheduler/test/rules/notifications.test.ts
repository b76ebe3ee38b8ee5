/** Tests which clone instances receive notifications. */
import { expect, it } from 'vitest';
import { actionsOf, changesOf, did, PROBED, STARTED, smallCib } from '../small-cib.ts';

it('notifies the members of a cloned group that start, even if another member does not', () => {
  const notifications = (targetRole: string): readonly string[] =>
    actionsOf(
      smallCib({
        nodes: ['n1'],
        resources: `<clone id="c"><meta_attributes id="m"><nvpair id="notify" name="notify" value="true"/></meta_attributes>
          <group id="g">
            <primitive id="first" class="ocf" provider="heartbeat" type="Dummy"/>
            <primitive id="last" class="ocf" provider="heartbeat" type="Dummy">
              <meta_attributes id="l"><nvpair id="role" name="target-role" value="${targetRole}"/></meta_attributes>
            </primitive>
          </group></clone>`,
        history: { n1: did('first', [PROBED]) + did('last', [PROBED]) },
      }),
    ).filter((action) => action.includes('notify'));
  expect(notifications('Started')).toEqual(
    expect.arrayContaining([expect.stringMatching(/^first.*post_notify_start/)]),
  );
  expect(notifications('Stopped')).toEqual(['first:0_post_notify_start_0@n1']);
});

it('blocks a resource ordered after a notifying clone if no instance of the cloned group starts', () => {
  const notify = '<meta_attributes id="n"><nvpair id="notify" name="notify" value="true"/></meta_attributes>';
  const never = '<meta_attributes id="m"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes>';
  const agent = 'class="ocf" provider="heartbeat" type="Dummy"';
  const cib = smallCib({
    nodes: ['n1'],
    resources: `<clone id="c">${notify}<group id="g">${never}<primitive id="a" ${agent}/></group></clone>
      <primitive id="b" ${agent}/>`,
    constraints: '<rsc_order id="o" first="c" then="b"/>',
  });
  expect(changesOf(cib)).toEqual(['Start b n1 blocked']);
});

it('notifies each active member of a group after a demotion', () => {
  const agent = 'class="ocf" provider="pacemaker" type="Stateful"';
  const failed = { operation: 'monitor', intervalMs: 10_000, code: 8 };
  const notifications = (history: string): readonly string[] =>
    actionsOf(
      smallCib({
        nodes: ['n1'],
        resources: `<clone id="c"><meta_attributes id="m"><nvpair id="n" name="notify" value="true"/>
          <nvpair id="p" name="promotable" value="true"/></meta_attributes>
          <group id="g"><primitive id="a" ${agent}/><primitive id="b" ${agent}/></group></clone>`,
        history: { n1: history },
      }),
    ).filter((action) => action.includes('post_notify_demote'));
  expect(notifications(did('a', [PROBED], agent) + did('b', [STARTED, failed], agent)).length).toBe(1);
  expect(notifications(did('a', [STARTED, failed], agent) + did('b', [STARTED, failed], agent)).length).toBe(2);
});

it('starts and notifies all instances of an interleaved clone after a promotion on one node', () => {
  const agent = 'class="ocf" provider="pacemaker" type="Stateful"';
  const meta = (id: string, name: string): string =>
    `<meta_attributes id="${id}"><nvpair id="${id}-v" name="${name}" value="true"/></meta_attributes>`;
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `<clone id="c">${meta('cp', 'promotable')}<primitive id="a" ${agent}/></clone>
      <clone id="d">${meta('di', 'interleave')}${meta('dn', 'notify')}<primitive id="b" ${agent}/></clone>`,
    constraints: '<rsc_order id="o" first="c" first-action="promote" then="d" then-action="start"/>',
    transient: { n1: { 'master-a': '10' } },
  });
  expect(changesOf(cib)).toContain('Start b:1 n2');
  expect(actionsOf(cib).filter((action) => action.includes('notify'))).toEqual([
    'b:0_post_notify_start_0@n1',
    'b:1_post_notify_start_0@n2',
  ]);
});
