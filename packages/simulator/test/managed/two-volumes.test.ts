/** Tests a service that needs several DRBD volumes on its node (decision 0127). */
import { assert } from '@nyx/foundation';
import { whyNot } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const NODES = ['node-1', 'node-2'];
const AGENT = '{ agent: ocf:heartbeat:Dummy }';

interface Shape {
  readonly resources: readonly string[];
  readonly constraints: readonly string[];
}

const onVolume = (user: string, id: string) => [
  `colocate: ${user}, with: promoted data-${id}`,
  `order: [promote data-${id}, ${user}]`,
];
const onFiles = (user: string, id: string) => [`colocate: ${user}, with: disk-${id}`, `order: [disk-${id}, ${user}]`];

const replicated = (...ids: readonly string[]): Shape => ({
  resources: [`site: { group: { web: ${AGENT} } }`, ...ids.map((id) => `disk-${id}: ${AGENT}`)],
  constraints: ids.flatMap((id) => [...onVolume(`disk-${id}`, id), ...onFiles('site', id)]),
});
const grouped = (...constraints: readonly string[]): Shape => ({
  resources: [`site: { group: { disk-a: ${AGENT}, disk-b: ${AGENT}, web: ${AGENT} } }`],
  constraints,
});

const SHAPES: Readonly<Record<string, Shape>> = {
  'as replicate writes them': replicated('a', 'b'),
  'imported, with the group on each': grouped(...onVolume('site', 'a'), ...onVolume('site', 'b')),
  'imported, with a member on each': grouped(...onVolume('disk-a', 'a'), ...onVolume('disk-b', 'b')),
  'imported, in a chain': grouped(
    ...onVolume('site', 'b'),
    'colocate: promoted data-b, with: promoted data-a',
    'order: [promote data-a, promote data-b]',
  ),
};

const documentOf = ({ resources, constraints }: Shape, ids: readonly string[]): string =>
  [
    `${document('').split(/^resources:/m)[0]}resources:`,
    ...ids.map(
      (id) =>
        `  data-${id}: { promotable: {}, primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: ${id} } } }`,
    ),
    ...resources.map((line) => `  ${line}`),
    'constraints:',
    ...constraints.map((line) => `  - { ${line} }`),
    '',
  ].join('\n');

function setScore(scene: Scene, id: string, owner: string, value: string | null): void {
  scene.write(owner, { scope: 'transient', owner, name: `master-data-${id}`, value, delayMs: null });
  scene.settle();
}

/** Makes the claim of a node whose peer has lost its disk, or is still synchronizing. */
function claim(scene: Scene, id: string, node: string): void {
  expect(scene.ask(node, { type: 'claim-promotion', resource: `data-${id}`, node })).toHaveProperty('acceptance');
  scene.settle();
}

function started(shape: Shape, ids = ['a', 'b']): Scene {
  const scene = Scene.started({ document: documentOf(shape, ids), writesScores: true });
  for (const node of NODES) for (const id of ids) setScore(scene, id, node, '10000');
  expect(scene.placeOf('web')).toBe('node-1');
  return scene;
}

const withMail = (shape: Shape, ...constraints: readonly string[]): Shape => ({
  resources: [...shape.resources, `mail: ${AGENT}`],
  constraints: [...shape.constraints, ...constraints],
});

describe.each(Object.entries(SHAPES))('a service with two volumes, %s', (_, shape) => {
  it.each(['a', 'b'])('moves once when only the peer has volume %s, and stays after the repair', (id) => {
    const scene = started(shape);
    const from = scene.log.length;
    claim(scene, id, 'node-2');
    expect(scene.placeOf('web')).toBe('node-2');
    scene.ask('node-2', { type: 'release-promotion', resource: `data-${id}` });
    scene.settle();
    const promotions = scene.log.slice(from).filter((line) => line.startsWith('promote'));
    expect(promotions.toSorted()).toEqual(['promote data-a node-2', 'promote data-b node-2']);
  });

  it('gets no volume promoted that has no score', () => {
    const scene = started(shape);
    setScore(scene, 'b', 'node-2', null);
    claim(scene, 'b', 'node-2');
    expect(scene.log).not.toContain('promote data-b node-2');
  });

  it.each(['ab', 'ba'])(
    'is not interrupted by a volume that prefers a node which lacks the other (%s)',
    ([one = '', other = '']) => {
      const scene = started(shape);
      const from = scene.log.length;
      claim(scene, one, 'node-1');
      setScore(scene, other, 'node-1', '10');
      expect(scene.log.slice(from)).toEqual([]);
    },
  );

  it.each(['site', 'data-a'])('follows a move of %s', (resource) => {
    const scene = started(shape);
    expect(scene.ask('node-1', { type: 'move', resource, node: 'node-2' })).toHaveProperty('acceptance');
    scene.settle();
    expect(scene.placeOf('web')).toBe('node-2');
  });
});

it.each(NODES)('runs the service while a new volume is synchronized from %s', (source) => {
  const scene = started(replicated('a'), ['a']);
  scene.ask(source, { type: 'configure', origin: 'test', document: documentOf(replicated('a', 'b'), ['a', 'b']) });
  scene.settle();
  claim(scene, 'b', source);
  for (const node of NODES) setScore(scene, 'b', node, node === source ? '10000' : '10');
  expect(scene.placeOf('web')).toBe(source);
});

it('stops no user of one volume, and overrides no claim, if no node suits both', () => {
  const scene = started(withMail(replicated('a', 'b'), ...onFiles('mail', 'a')));
  claim(scene, 'a', 'node-1');
  claim(scene, 'b', 'node-2');
  expect(['mail', 'disk-b', 'web'].map((id) => scene.placeOf(id))).toEqual(['node-1', 'node-2', null]);
  expect(scene.log).not.toContain('stop mail node-1');
});

it('gives up no other service for the service', () => {
  const scene = started(
    withMail(replicated('a', 'b'), ...onFiles('mail', 'a'), 'locate: mail, avoid: node-2, score: must'),
  );
  claim(scene, 'b', 'node-2');
  expect(scene.placeOf('mail')).toBe('node-1');
});

it('moves no volume for a stopped service', () => {
  const scene = started(replicated('a', 'b'));
  scene.ask('node-1', { type: 'stop', resource: 'site' });
  claim(scene, 'b', 'node-2');
  expect(scene.placeOf('disk-a')).toBe('node-1');
});

it('moves two services that share one of three volumes', () => {
  const scene = started(withMail(replicated('a', 'b'), ...onFiles('mail', 'b'), ...onVolume('mail', 'c')), [
    'a',
    'b',
    'c',
  ]);
  claim(scene, 'a', 'node-2');
  expect(['web', 'mail'].map((id) => scene.placeOf(id))).toEqual(['node-2', 'node-2']);
});

it('explains the choice, and still promises a takeover, if the volumes prefer different nodes', () => {
  const scene = started(replicated('a', 'b'));
  setScore(scene, 'a', 'node-2', '10');
  setScore(scene, 'b', 'node-1', '5000');
  scene.runFor(30_000);
  expect(scene.placeOf('web')).toBe('node-1');
  expect(scene.core('node-1').status().takeoverGaps).toEqual([]);
  const model = scene.core('node-1').schedulerModel();
  assert(model, 'a settled cluster has a model');
  expect(JSON.stringify(whyNot(model, 'data-b', 'node-2', 'Promoted'))).toContain(
    'web would not run if data-b were on node-2',
  );
  scene.lose('node-1');
  expect(scene.placeOf('web')).toBe('node-2');
});
