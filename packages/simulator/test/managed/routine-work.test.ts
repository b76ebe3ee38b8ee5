/** Tests that normal events do not look like faults, at any moment and on any node. */
import type { StatusView } from '@nyx/contract';
import type { ClusterCommand } from '@nyx/crm/core';
import { expect, it } from 'vitest';
import { Scene, type SceneOptions } from './scene.ts';
import { agreedStatus, ON_DISK } from './verdict-scenes.ts';

const DUMMY = '{ agent: "ocf:heartbeat:Dummy" }';
const edited = (pattern: RegExp, replacement: string): ClusterCommand => ({
  type: 'configure',
  origin: 'test',
  document: ON_DISK.document?.replace(pattern, replacement) ?? '',
});
const ADD_MEMBER = edited(/^( +)web:.*\n/m, `$&$1cache: ${DUMMY}\n`);
const ADD_SERVICE = edited(/^resources:\n/m, `$&  jobs: { group: { queue: ${DUMMY}, worker: ${DUMMY} } }\n`);
const CLEANUP: ClusterCommand = { type: 'cleanup', resource: null, node: null };

/** Returns every status that the nodes show from the command until the cluster has settled. */
function statusesDuring(scene: Scene, command: ClusterCommand): readonly StatusView[] {
  const request = scene.submit('node-1', command);
  const seen: StatusView[] = [];
  scene.runUntil(() => {
    seen.push(...['node-1', 'node-2'].map((name) => scene.core(name).status()));
    return request.answer !== null && seen.some(({ settled }) => !settled) && seen.at(-1)?.settled === true;
  });
  return seen;
}

const statesOf = (seen: readonly StatusView[], service: string): readonly string[] => [
  ...new Set(seen.flatMap(({ services }) => services.find(({ id }) => id === service)?.state ?? [])),
];

it.each([
  ['a cleanup', CLEANUP, ['healthy']],
  ['the addition of a group member', ADD_MEMBER, ['healthy', 'degraded']],
  ['the addition of a service', ADD_SERVICE, ['healthy', 'degraded']],
])('shows nothing as down or unknown during %s', (_, command, verdicts) => {
  const scene = Scene.started(ON_DISK);
  agreedStatus(scene);
  const seen = statusesDuring(scene, command);
  expect(statesOf(seen, 'service')).toEqual(['healthy']);
  expect(new Set(seen.map(({ verdict }) => verdict.state))).toEqual(new Set(verdicts));
  expect(seen.flatMap(({ resources }) => resources.filter(({ state }) => state === 'unknown'))).toEqual([]);
});

it('does not show a new service as running before all its members run', () => {
  const seen = statusesDuring(Scene.started(ON_DISK), ADD_SERVICE);
  const early = seen.filter(({ resources }) =>
    resources.some(({ id, state }) => id === 'worker' && state !== 'started'),
  );
  expect(statesOf(early, 'jobs')).toEqual(['stopped']);
  expect(early.at(-1)?.verdict.headline).toBe('service is running on node-1. jobs is starting.');
});

const failingStart = (failing: string): SceneOptions => ({
  ...ON_DISK,
  agent: ({ resource, operation }) =>
    resource === failing && operation === 'start' ? { exitCode: 1, takesEffect: false } : null,
});

it('reports a new service that fails to start', () => {
  expect(statesOf(statusesDuring(Scene.started(failingStart('worker')), ADD_SERVICE), 'jobs').at(-1)).toBe('down');
});

it('does not show a failed service as running during a cleanup', () => {
  const states = statesOf(statusesDuring(Scene.started(failingStart('web')), CLEANUP), 'service');
  expect(states.toSorted()).toEqual(['down', 'unknown']);
});

function verdictsAfterMaintenance(meanwhile: (scene: Scene) => void): readonly string[] {
  const scene = Scene.started(ON_DISK);
  agreedStatus(scene);
  const command = { type: 'maintenance' as const, nodes: [], resources: [] };
  scene.ask('node-1', { ...command, begins: true });
  agreedStatus(scene);
  meanwhile(scene);
  return [...new Set(statusesDuring(scene, { ...command, begins: false }).map(({ verdict }) => verdict.state))];
}

it('goes from maintenance mode directly to healthy', () => {
  expect(verdictsAfterMaintenance(() => {})).toEqual(['maintenance', 'healthy']);
});

it('reports a lack of redundancy again after maintenance mode', () => {
  const scene = Scene.started(ON_DISK);
  for (const begins of [true, false]) {
    scene.ask('node-1', { type: 'maintenance', begins, nodes: [], resources: [] });
    if (begins) scene.ask('node-1', edited(/prefer: node-2/, 'avoid: node-2, score: must'));
    expect(agreedStatus(scene).verdict.state).toBe(begins ? 'maintenance' : 'no-redundancy');
  }
});

it('goes from maintenance mode directly to down if the service has died meanwhile', () => {
  expect(verdictsAfterMaintenance((scene) => scene.crash('web')).slice(0, 2)).toEqual(['maintenance', 'down']);
});
