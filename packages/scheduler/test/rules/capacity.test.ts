/** Tests which resources count against the capacity of a node. */
import { expect, it } from 'vitest';
import { changesOf, did, PROBED, STARTED, smallCib } from '../small-cib.ts';

const DUMMY = 'class="ocf" provider="heartbeat" type="Dummy"';
const capacity = (id: string, cpu: number): string =>
  `<utilization id="${id}-u"><nvpair id="${id}-cpu" name="cpu" value="${cpu}"/></utilization>`;

it.each([
  ['moves its primary', '', ['Move base n1 n2', 'Start web n2']],
  ['stays down if it has no influence', 'influence="false"', []],
  ['takes another node of the same site', 'node-attribute="site"', ['Start web n2']],
])('a mandatory dependent that lacks capacity %s', (_, attributes, changes) => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    options: { 'placement-strategy': 'utilization' },
    resources: `<primitive id="base" ${DUMMY}/><primitive id="web" ${DUMMY}>${capacity('web', 3)}</primitive>`,
    constraints: `<rsc_location id="l" rsc="base" node="n1" score="1"/>
      <rsc_colocation id="c" rsc="web" with-rsc="base" score="INFINITY" ${attributes}/>`,
    history: {
      n1: did('base', [PROBED, STARTED]) + did('web', [PROBED]),
      n2: did('base', [PROBED]) + did('web', [PROBED]),
    },
  });
  const withRoom = cib.replace('uname="n2"/>', `uname="n2">${capacity('n2', 5)}</node>`);
  expect(changesOf(withRoom)).toEqual(changes);
});
