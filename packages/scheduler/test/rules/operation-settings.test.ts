/** Tests how operation settings are resolved from attributes, meta attributes and defaults. */
import { describe, expect, it } from 'vitest';
import { actionsOf, changesOf, did, STARTED, smallCib } from '../small-cib.ts';

const web = (operation: string): string =>
  `<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"><operations>${operation}</operations></primitive>`;

const defaultOnFail = (operation: string, value: string): string =>
  `<op_defaults><meta_attributes id="d"><rule id="r" score="INFINITY"><op_expression id="e" name="${operation}"/></rule>
    <nvpair id="d-1" name="on-fail" value="${value}"/></meta_attributes></op_defaults>`;

describe('the meta attributes of an operation', () => {
  it.each([
    ['enabled', 'false'],
    ['role', 'Stopped'],
  ])('do not control whether the operation runs (%s=%s)', (name, value) => {
    const meta = `<meta_attributes id="m-meta"><nvpair id="m-1" name="${name}" value="${value}"/></meta_attributes>`;
    const resources = web(`<op id="m" name="monitor" interval="10s">${meta}</op>`);
    const cib = smallCib({ nodes: ['n1'], resources, history: { n1: did('web', [STARTED]) } });
    expect(actionsOf(cib)).toEqual(['web_monitor_10000@n1']);
  });
});

describe('operation defaults with an op_expression', () => {
  it('apply to an operation that is not configured', () => {
    const cib = smallCib({
      nodes: ['n1'],
      resources: web(''),
      history: { n1: did('web', [{ operation: 'start', code: 1 }]) },
    });
    expect(changesOf(cib)).toEqual(['Recover web n1']);
    expect(changesOf(cib.replace('</configuration>', `${defaultOnFail('start', 'stop')}</configuration>`))).toEqual([
      'Stop web n1',
    ]);
  });
});

describe('a default of on-fail=demote', () => {
  const planWith = (operations: string): readonly string[] => {
    const stateful = 'class="ocf" provider="pacemaker" type="Stateful"';
    const cib = smallCib({
      nodes: ['n1'],
      resources: `<clone id="c"><meta_attributes id="c-m"><nvpair id="c-p" name="promotable" value="true"/></meta_attributes>
        <primitive id="db" ${stateful}><operations>${operations}</operations></primitive></clone>`,
      history: { n1: did('db', [STARTED, { operation: 'promote', code: 1 }], stateful) },
    });
    return changesOf(cib.replace('</configuration>', `${defaultOnFail('promote', 'demote')}</configuration>`));
  };

  it('applies whether or not the promote operation is configured', () => {
    expect(planWith('<op id="p" name="promote" interval="0s"/>')).toEqual(['Demote db:0 Promoted n1 Unpromoted']);
    expect(planWith('')).toEqual(['Demote db:0 Promoted n1 Unpromoted']);
  });
});

it('a failed demote uses on-fail of the promoted monitor', () => {
  const stateful = 'class="ocf" provider="pacemaker" type="Stateful"';
  const planWith = (attribute: string, meta: string): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1'],
        resources: `<clone id="c"><meta_attributes id="c-m"><nvpair id="c-p" name="promotable" value="true"/></meta_attributes>
          <primitive id="db" ${stateful}><operations>
            <op id="m" name="monitor" interval="10s" role="Promoted" ${attribute}>${meta}</op></operations></primitive></clone>`,
        history: { n1: did('db', [STARTED, { operation: 'promote' }, { operation: 'demote', code: 1 }], stateful) },
      }),
    );
  const meta = '<meta_attributes id="o"><nvpair id="f" name="on-fail" value="stop"/></meta_attributes>';
  expect(planWith('on-fail="stop"', '')).toEqual(['Stop db:0 Unpromoted n1']);
  expect(planWith('', meta)).toEqual(['Stop db:0 Unpromoted n1']);
});
