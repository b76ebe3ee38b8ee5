/** Tests how the parameter digest of a recorded operation decides whether a resource restarts. */
import { describe, expect, it } from 'vitest';
import { actionsOf, changesOf, type Done, did, PROBED, STARTED, smallCib } from '../small-cib.ts';

const WEB = '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>';
const running = (more: string): readonly string[] =>
  changesOf(smallCib({ nodes: ['n1'], resources: WEB, history: { n1: did('web', [PROBED, { ...STARTED, more }]) } }));

describe('a running resource', () => {
  it('keeps running if the digest matches the configured parameters', () => {
    expect(running('')).toEqual([]);
  });

  it('restarts if the digest differs', () => {
    expect(running('op-digest="0"')).toEqual(['Restart web n1']);
  });

  it.each([
    ['****', []],
    ['new', ['Restart web n1']],
  ])('restarts for the password %s only if the CIB is not sanitized', (value, changes) => {
    const password = `<instance_attributes id="i"><nvpair id="p" name="password" value="${value}"/></instance_attributes>`;
    const resources = `<primitive id="web" class="ocf" provider="heartbeat" type="Dummy">${password}</primitive>`;
    const start = { operation: 'start', parameters: { password: 'old' }, more: 'op-secure-digest="0"' };
    expect(changesOf(smallCib({ nodes: ['n1'], resources, history: { n1: did('web', [start]) } }))).toEqual(changes);
  });

  it('restarts if its history in the CIB has no digest', () => {
    const cib = smallCib({ nodes: ['n1'], resources: WEB, history: { n1: did('web', [PROBED, STARTED]) } });
    expect(changesOf(cib.replace(/op-digest="[^"]*"/g, ''))).toEqual(['Restart web n1']);
  });

  const promotedWith = (operations: readonly Done[]): readonly string[] => {
    const agent = 'class="ocf" provider="pacemaker" type="Stateful"';
    const resources = `<clone id="webs"><meta_attributes id="meta"><nvpair id="p" name="promotable" value="true"/>
      </meta_attributes><primitive id="web" ${agent}/></clone>`;
    return changesOf(smallCib({ nodes: ['n1'], resources, history: { n1: did('web', operations, agent) } }));
  };
  const promotedWithOldParameters: Done = { operation: 'promote', parameters: { old: '1' } };

  it('restarts if it was promoted with different parameters, because only a start applies new parameters', () => {
    expect(promotedWith([STARTED, promotedWithOldParameters])).toEqual(['Restart web:0 Promoted n1 Unpromoted']);
  });

  it('is compared with its latest promote if no start is recorded', () => {
    const promoted: Done = { operation: 'promote' };
    expect(promotedWith([promoted, promotedWithOldParameters])).toEqual(['Restart web:0 Promoted n1 Unpromoted']);
    expect(promotedWith([promotedWithOldParameters, promoted])).toEqual(['Demote web:0 Promoted n1 Unpromoted']);
  });
});

describe('an anonymous clone whose agent has changed', () => {
  it('has its history deleted once on each node that has history', () => {
    const before = 'class="lsb" type="web"';
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: `<clone id="webs">${WEB}</clone>`,
      history: { n1: did('web', [PROBED], before) },
    });
    expect(actionsOf(cib).filter((id) => id.includes('delete'))).toEqual(['web:0_delete_0@n1']);
  });
});
