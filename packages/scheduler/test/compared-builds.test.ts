/** Plants faults in the scheduler's own answers, and checks that the comparison of two builds reports each by its kind. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import * as scheduler from '../src/index.ts';
import { answerOf, type Planned } from '../tools/outcomes/answer.ts';
import { compareBuilds } from '../tools/outcomes/compare-builds.ts';
import { describeDifference } from '../tools/outcomes/difference.ts';
import { OtherBuild } from '../tools/outcomes/other-build.ts';
import { Relations } from '../tools/outcomes/relations.ts';
import { followersOf, type Step, stepName } from '../tools/outcomes/step.ts';
import { did, NOW_SECONDS, PROBED, type SmallCib, STARTED, smallCib } from './small-cib.ts';

const nowMs = NOW_SECONDS * 1000;
const meta = (id: string, values: Readonly<Record<string, string>>): string =>
  `<meta_attributes id="${id}-meta">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</meta_attributes>`;
const primitive = (id: string, values = {}): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy">${meta(id, values)}
    <operations><op id="${id}-monitor" name="monitor" interval="10s"/></operations></primitive>`;
const clone = (id: string, values: Readonly<Record<string, string>>): string =>
  `<clone id="${id}-clone">${meta(`${id}-clone`, values)}${primitive(id)}</clone>`;
const device = (values = {}): string =>
  `<primitive id="device" class="stonith" type="fence_dummy">${meta('device', values)}</primitive>`;
const order = (first: string, then: string, kind = 'Mandatory'): string =>
  `<rsc_order id="${first}-${then}" first="${first}" then="${then}" kind="${kind}"/>`;
const running = (...ids: string[]): string => ids.map((id) => did(id, [STARTED])).join('');

const NODES = ['n1', 'n2'];
const THREE = primitive('a') + primitive('b') + primitive('c');
const FENCING = { 'stonith-enabled': 'true' };
const STOPPED = { 'target-role': 'Stopped' };
const PROMOTED = { operation: 'promote' };

const TAKEOVER: SmallCib = {
  nodes: ['n1'],
  options: FENCING,
  resources: device() + primitive('a') + primitive('b'),
  history: { n1: running('b') },
  otherNodes: '<node id="9" uname="lost"/>',
  otherStates: `<node_state id="9" uname="lost" in_ccm="false" crmd="offline" join="down" expected="member">
      <lrm id="9"><lrm_resources>${running('a')}</lrm_resources></lrm></node_state>`,
};

const CLUSTERS = {
  takeover: TAKEOVER,
  lostNode: {
    ...TAKEOVER,
    constraints: `${order('b', 'a')}<rsc_location id="ban" rsc="b" node="n1" score="-INFINITY"/>`,
  },
  fabric: {
    nodes: ['n1'],
    options: FENCING,
    resources: device({ provides: 'unfencing' }) + primitive('a', { requires: 'unfencing' }),
  },
  chain: { nodes: ['n1'], resources: THREE, constraints: order('a', 'b') + order('b', 'c') },
  circle: { nodes: ['n1'], resources: THREE, constraints: order('a', 'b') + order('b', 'a') },
  optional: { nodes: ['n1'], resources: THREE, constraints: order('a', 'b', 'Optional') },
  movingGroup: {
    nodes: NODES,
    resources: `<group id="g">${THREE}</group>`,
    history: { n1: running('a', 'b', 'c') },
    transient: { n1: { shutdown: '1' } },
  },
  newPrimary: {
    nodes: NODES,
    resources: clone('a', { promotable: 'true', notify: 'true' }),
    history: { n1: did('a', [STARTED, PROMOTED]), n2: running('a') },
    transient: { n2: { 'master-a': '10' } },
  },
  blockedDependent: {
    nodes: ['n1'],
    resources: primitive('a') + primitive('b', STOPPED),
    constraints: order('b', 'a'),
    history: { n1: did('a', [STARTED, { operation: 'stop', code: 1 }]) + running('b') },
  },
  leavingPrimary: {
    nodes: ['n1'],
    resources: clone('a', { promotable: 'true', 'target-role': 'Stopped' }),
    history: { n1: did('a', [STARTED, PROMOTED]) },
  },
  orderedClone: { nodes: NODES, resources: clone('a', { ordered: 'true' }) },
  stoppedBetween: {
    nodes: ['n1'],
    resources: primitive('a', STOPPED) + primitive('b') + primitive('c'),
    constraints: order('a', 'b') + order('b', 'c'),
    history: { n1: running('a', 'c') + did('b', [PROBED]) },
  },
  uniqueGroups: {
    nodes: ['n1'],
    resources: `<clone id="all">${meta('all', { 'globally-unique': 'true' })}<group id="g">${THREE}</group></clone>`,
  },
  belowMinimum: {
    nodes: NODES,
    resources: clone('a', { 'clone-min': '2' }) + primitive('b'),
    constraints: `${order('a-clone', 'b')}<rsc_location id="l" rsc="b" node="n1" score="100"/>`,
    history: { n1: running('a') },
  },
  twoPrimaries: {
    nodes: [...NODES, 'n3'],
    resources: clone('a', { promotable: 'true', 'promoted-max': '2' }),
    history: { n1: did('a', [STARTED, PROMOTED]), n2: did('a', [STARTED, PROMOTED]), n3: running('a') },
    transient: { n2: { 'master-a': '10' }, n3: { 'master-a': '10' } },
  },
  restart: {
    nodes: ['n1'],
    resources: primitive('a'),
    history: { n1: did('a', [{ ...STARTED, parameters: { old: '1' } }]) },
  },
  unmanagedMember: {
    nodes: ['n1'],
    resources: `<group id="g">${primitive('b', STOPPED)}${primitive('c', { 'is-managed': 'false' })}</group>`,
    history: { n1: running('b', 'c') },
  },
  blockedBesideFencing: {
    ...TAKEOVER,
    resources: device() + primitive('a', STOPPED) + primitive('b'),
    constraints: order('a', 'b'),
    history: { n1: did('b', [PROBED]) },
  },
  blocked: {
    nodes: ['n1'],
    resources: primitive('a', STOPPED) + primitive('b'),
    constraints: order('a', 'b'),
    history: { n1: did('a', [PROBED]) + did('b', [PROBED]) },
  },
} satisfies Record<string, SmallCib>;

type Change = (answer: Planned) => Partial<Planned>;

function differencesAfter(cluster: keyof typeof CLUSTERS, change: Change): readonly string[] {
  const cib = smallCib(CLUSTERS[cluster]);
  const answer = answerOf(scheduler, { cib, nowMs });
  if (answer.kind !== 'planned') return expect.unreachable(answer.message);
  const relations = new Relations(scheduler.readCib(cib, { nowMs }));
  return compareBuilds(answer, { ...answer, ...change(answer) }, relations).map(describeDifference);
}

const isNamed = (step: Step | null | undefined, name: string): boolean =>
  step != null && stepName(step).replace(/:\d+/, '') === name;

const withoutWaitsOf =
  (name: string): Change =>
  ({ firstPlan: { steps, edges } }) => ({
    firstPlan: { steps, edges: edges.filter(([, then]) => !isNamed(steps[then], name)) },
  });

const withoutStep =
  (name: string): Change =>
  ({ firstPlan, rounds }) => ({
    firstPlan: { ...firstPlan, steps: firstPlan.steps.map((step) => (isNamed(step, name) ? null : step)) },
    rounds: rounds.map((steps) => steps.filter((step) => !isNamed(step, name))),
  });

it.each<[string, keyof typeof CLUSTERS, string, string]>([
  ['fencing', 'takeover', 'fence @lost', 'start a @n1'],
  ['unfencing', 'fabric', 'unfence @n1', 'start a @n1'],
  ['a probe', 'chain', 'probe a @n1', 'start a @n1'],
  ['the probe of a prerequisite', 'chain', 'probe a @n1', 'start b @n1'],
  ['the old instance', 'movingGroup', 'stop a @n1', 'start a @n2'],
  ['the old instance', 'newPrimary', 'demote a @n1', 'promote a @n2'],
  ['an earlier step of the instance', 'chain', 'start a @n1', 'monitor=10000 a @n1'],
  ['an earlier step of the instance', 'leavingPrimary', 'demote a @n1', 'stop a @n1'],
  ['a notification', 'newPrimary', 'pre-notify=promote a @n1', 'promote a @n2'],
  ['a notification', 'newPrimary', 'promote a @n2', 'post-notify=promote a @n1'],
  ['a mandatory order', 'chain', 'start a @n1', 'start c @n1'],
  ['a mandatory order', 'movingGroup', 'stop c @n1', 'stop a @n1'],
  ['a mandatory order', 'lostNode', 'fence @lost', 'stop b @n1'],
  ['a mandatory order', 'stoppedBetween', 'stop c @n1', 'stop a @n1'],
  ['a mandatory order', 'belowMinimum', 'start a @n2', 'start b @n1'],
  ['a stop before a shutdown', 'movingGroup', 'stop a @n1', 'shutdown @n1'],
  ['its turn', 'orderedClone', 'start a @n1', 'start a @n2'],
])('reports a plan that does not wait for %s in %s: %s before %s', (need, cluster, first, then) => {
  expect(differencesAfter(cluster, withoutWaitsOf(then))).toContain(
    `FAULT first plan: does not wait for ${need}: ${first} before ${then}`,
  );
});

it('reports a member of a unique clone that does not wait for the previous member of its own instance', () => {
  expect(differencesAfter('uniqueGroups', withoutWaitsOf('start b @n1'))).toEqual(
    expect.arrayContaining([
      'FAULT first plan: does not wait for a mandatory order: start a:0 @n1 before start b:0 @n1',
      'FAULT first plan: does not wait for the probe of a prerequisite: probe a:0 @n1 before start b:0 @n1',
    ]),
  );
});

it('reports a mandatory order that the plan reverses, unless another order contradicts it', () => {
  const reversed: Change = ({ firstPlan: { steps, edges } }) => ({
    firstPlan: { steps, edges: edges.map(([first, then]) => [then, first]) },
  });
  const aboutStarts = (cluster: keyof typeof CLUSTERS) =>
    differencesAfter(cluster, reversed).filter((line) => /start [ab] @n1 before start [ab] @n1/.test(line));
  expect(aboutStarts('chain')).toEqual([expect.stringContaining('FAULT')]);
  expect(aboutStarts('circle')).toEqual([expect.stringMatching(/^first plan: follows the other/)]);
});

const START_OF_B = { verb: 'start', detail: '', resource: 'b', node: 'n1' };
const FENCING_OF_LOST = { verb: 'fence', detail: 'reboot', resource: '', node: 'lost' };

it.each<[string, keyof typeof CLUSTERS, Change]>([
  ['FAULT first plan: fence less', 'takeover', withoutStep('fence @lost')],
  ['FAULT outcome: fences less', 'takeover', withoutStep('fence @lost')],
  ['FAULT first plan: omits unfencing', 'fabric', withoutStep('unfence @n1')],
  ['FAULT first plan: omits a probe', 'movingGroup', withoutStep('probe a @n2')],
  ['FAULT first plan: omits the old instance', 'movingGroup', withoutStep('stop a @n1')],
  ['FAULT first plan: begins a blocked start', 'blocked', () => ({ firstPlan: { steps: [START_OF_B], edges: [] } })],
  [
    'FAULT first plan: begins a blocked stop',
    'blockedDependent',
    () => ({ firstPlan: { steps: [{ ...START_OF_B, verb: 'stop' }], edges: [] } }),
  ],
  ['FAULT first plan: omits the old instance', 'newPrimary', withoutStep('demote a @n1')],
  ['FAULT first plan: omits the old instance', 'twoPrimaries', withoutStep('demote a @n1')],
  ['FAULT first plan: omits the old instance', 'restart', withoutStep('stop a @n1')],
  [
    'FAULT first plan: begins a blocked stop',
    'unmanagedMember',
    () => ({ firstPlan: { steps: [{ ...START_OF_B, verb: 'stop' }], edges: [] } }),
  ],
  [
    'FAULT first plan: begins a blocked start',
    'blockedBesideFencing',
    () => ({ firstPlan: { steps: [FENCING_OF_LOST, START_OF_B], edges: [[0, 1]] } }),
  ],
  ['FAULT first plan: has a cycle', 'chain', ({ firstPlan }) => ({ firstPlan: { ...firstPlan, edges: [[0, 0]] } })],
  ['FAULT outcome: does not settle', 'chain', () => ({ hasSettled: false })],
  ['first plan: drops another wait (optional order)', 'optional', withoutWaitsOf('start b @n1')],
  ['outcome: runs less', 'chain', ({ activeAtEnd }) => ({ activeAtEnd: activeAtEnd.slice(1) })],
  ['outcome: stops more', 'movingGroup', ({ rounds }) => ({ rounds: [...rounds, ...rounds] })],
  ['outcome: demotes less', 'newPrimary', withoutStep('demote a @n1')],
  ['outcome: monitor less', 'chain', ({ monitorsAtEnd }) => ({ monitorsAtEnd: monitorsAtEnd.slice(1) })],
  [
    'outcome: promotes elsewhere',
    'newPrimary',
    ({ activeAtEnd }) => ({ activeAtEnd: activeAtEnd.map((each) => ({ ...each, isPromoted: !each.isPromoted })) }),
  ],
  [
    'agents: meta of start',
    'chain',
    (answer) => ({ arguments: answer.arguments.map((each) => ({ ...each, meta: { notify: 'true' } })) }),
  ],
  ['agents: notification list promote', 'newPrimary', withoutStep('promote a @n2')],
  [
    'agents: notification list promoted',
    'newPrimary',
    ({ instances }) => ({ instances: instances.map((each) => ({ ...each, currentRole: 'Unpromoted' })) }),
  ],
])('reports "%s"', (kind, cluster, change) => {
  expect(differencesAfter(cluster, change)).toContainEqual(expect.stringContaining(`${kind}: `));
});

it.each(Object.keys(CLUSTERS) as (keyof typeof CLUSTERS)[])(
  'accepts another graph with the same waits in %s',
  (cluster) => {
    const direct: Change = ({ firstPlan }) => {
      const all = followersOf(firstPlan).flatMap((later, first) => [...later].map((then) => [first, then] as const));
      return {
        firstPlan: { ...firstPlan, edges: all.filter((ends) => ends.every((index) => firstPlan.steps[index])) },
      };
    };
    expect(differencesAfter(cluster, direct)).toEqual([]);
  },
);

it.each([
  ['ignores', 'false', false],
  ['compares', 'true', true],
])('%s the instance numbers of a clone with globally-unique=%s', (_, unique, isKept) => {
  const cib = smallCib({ nodes: NODES, resources: clone('a', { 'globally-unique': unique }) });
  expect(new Relations(scheduler.readCib(cib, { nowMs })).nameOf('a:1')).toBe(isKept ? 'a:1' : 'a');
});

it('gets the same answer from a checkout that runs as a program, and from the cache', async () => {
  const cache = mkdtempSync(join(tmpdir(), 'nyx-plans-'));
  const other = new OtherBuild(join(import.meta.dirname, '../../..'), cache);
  onTestFinished(() => rmSync(cache, { recursive: true }));
  const input = { cib: smallCib(CLUSTERS.newPrimary), nowMs };
  const first = await other.answer(input).finally(() => other.close());
  expect(first).toEqual(answerOf(scheduler, input));
  expect(await other.answer(input)).toEqual(first);
}, 60_000);
