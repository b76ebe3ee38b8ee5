/** Tests how the parameter digest of a recorded operation decides whether a resource restarts. */
import { describe, expect, it } from 'vitest';
import { actionsOf, changesOf, type Done, did, PROBED, STARTED, smallCib } from '../small-cib.ts';

const WEB = '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>';
const running = (more: string): readonly string[] =>
  changesOf(smallCib({ nodes: ['n1'], resources: WEB, history: { n1: did('web', [PROBED, { ...STARTED, more }]) } }));

describe('a resource that runs', () => {
  it('stays where the digest is that of the configured parameters', () => {
    expect(running('')).toEqual([]);
  });

  it('restarts where the digest is another one', () => {
    expect(running('op-digest="0"')).toEqual(['Restart web n1']);
  });

  it('restarts where history in a document has no digest, for nothing shows that it runs as configured', () => {
    const cib = smallCib({ nodes: ['n1'], resources: WEB, history: { n1: did('web', [PROBED, STARTED]) } });
    expect(changesOf(cib.replace(/op-digest="[^"]*"/g, ''))).toEqual(['Restart web n1']);
  });

  const promotedWith = (operations: readonly Done[]): readonly string[] => {
    const agent = 'class="ocf" provider="pacemaker" type="Stateful"';
    const resources = `<clone id="webs"><meta_attributes id="meta"><nvpair id="p" name="promotable" value="true"/>
      </meta_attributes><primitive id="web" ${agent}/></clone>`;
    return changesOf(smallCib({ nodes: ['n1'], resources, history: { n1: did('web', operations, agent) } }));
  };
  const promotedOtherwise: Done = { operation: 'promote', parameters: { old: '1' } };

  it('restarts where it was promoted with other parameters, for only a start brings in the present ones', () => {
    expect(promotedWith([STARTED, promotedOtherwise])).toEqual(['Restart web:0 Promoted n1 Unpromoted']);
  });

  it('is judged by its latest promotion where no start is on record', () => {
    const promoted: Done = { operation: 'promote' };
    expect(promotedWith([promoted, promotedOtherwise])).toEqual(['Restart web:0 Promoted n1 Unpromoted']);
    expect(promotedWith([promotedOtherwise, promoted])).toEqual(['Demote web:0 Promoted n1 Unpromoted']);
  });
});

describe('an anonymous clone with another agent than before', () => {
  it('has its history deleted once on each node that has one', () => {
    const before = 'class="lsb" type="web"';
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: `<clone id="webs">${WEB}</clone>`,
      history: { n1: did('web', [PROBED], before) },
    });
    expect(actionsOf(cib).filter((id) => id.includes('delete'))).toEqual(['web:0_delete_0@n1']);
  });
});

it('an instance restarts where anything on record under its own number had other parameters', () => {
  const restarts = (parameters: Readonly<Record<string, string>>): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1'],
        resources: `<clone id="webs">${WEB}</clone>`,
        history: { n1: did('web:0', [{ ...PROBED, parameters }]) + did('web:1', [STARTED]) },
      }),
    );
  expect(restarts({})).toEqual([]);
  expect(restarts({ old: '1' })).toEqual(['Restart web:0 n1']);
});
