/** Tests the verdict and the states of the services. The golden file holds the sentences of each situation. */

import type { StatusView } from '@nyx/contract';
import type { ClusterCommand } from '@nyx/crm/core';
import { reportingOf } from '@nyx/crm/core';
import { expect, it } from 'vitest';
import { WITNESS } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';
import { agreedStatus, ON_DISK, PINNED, setLinks, setSecondLink, spreadOut } from './verdict-scenes.ts';

type Act = (scene: Scene) => unknown;

const ask =
  (command: ClusterCommand): Act =>
  (scene) =>
    expect(scene.ask('node-1', command).refusal).toBeUndefined();
const stop = (resource: string) => ask({ type: 'stop', resource });
const standby = (...nodes: string[]) => ask({ type: 'standby', nodes, stopServices: true });
const maintain = (nodes: string[], resources: string[]) => ask({ type: 'maintenance', begins: true, nodes, resources });
const kill =
  (...nodes: string[]): Act =>
  (scene) => [scene.kill(...nodes), scene.runFor(10_000)];
const crash: Act = (scene) => [scene.crash('web'), scene.runFor(10_000)];
const hostRestart =
  (isInProgress: boolean): Act =>
  (scene) =>
    scene.host('node-1').agents?.setRestarting('web', isInProgress);
const cutLink: Act = (scene) => setSecondLink(scene, 'down');
const failingStart = (...nodes: string[]): SceneOptions => ({
  ...ON_DISK,
  agent: ({ resource, operation }, node) =>
    resource === 'web' && operation === 'start' && nodes.includes(node) ? { exitCode: 1, takesEffect: false } : null,
});
const SPARE = { document: document('  spare: { agent: "ocf:heartbeat:Dummy", target-role: Stopped }\n') };
const DISABLED = { document: ON_DISK.document?.replace('    group:', '    target-role: Stopped\n    group:') ?? '' };
const NO_FENCING = { deviceWorks: (target: string) => target !== 'node-2' };

/** The expectation lists the severity and state of the cluster, and then the state of each service. */
const SITUATIONS: readonly (readonly [string, SceneOptions, readonly Act[], string])[] = [
  ['healthy', ON_DISK, [], 'ok healthy: healthy'],
  ['three services', spreadOut(), [], 'ok healthy: healthy healthy healthy'],
  ['stopped service', ON_DISK, [stop('service')], 'warning stopped: stopped'],
  ['stopped disk', ON_DISK, [stop('data')], 'warning stopped: stopped'],
  ['stopped last member', ON_DISK, [stop('web')], 'warning degraded: degraded'],
  ['stopped database', spreadOut(), [stop('queue')], 'warning stopped: stopped stopped healthy'],
  ['spare', SPARE, [], 'ok healthy: healthy stopped'],
  ['disabled service', DISABLED, [], 'warning stopped: stopped'],
  ['link down', spreadOut(), [cutLink], 'warning degraded: healthy healthy healthy'],
  ['two failures', ON_DISK, [crash, crash], 'warning degraded: degraded'],
  ['restart by the host', ON_DISK, [hostRestart(true)], 'warning down: down'],
  ['starts on one node', failingStart('node-1'), [], 'warning no-redundancy: no-redundancy'],
  ['starts nowhere', failingStart('node-1', 'node-2'), [], 'critical down: down'],
  ['pinned', spreadOut(PINNED), [], 'warning no-redundancy: healthy healthy no-redundancy'],
  ['peer in standby', ON_DISK, [standby('node-2')], 'warning no-redundancy: no-redundancy'],
  ['all in standby after a failure', ON_DISK, [crash, standby('node-1', 'node-2')], 'critical down: down'],
  [
    'one of three fenced',
    spreadOut(),
    [kill('node-3')],
    'warning no-redundancy: no-redundancy no-redundancy no-redundancy',
  ],
  ['peer fenced', ON_DISK, [kill('node-1')], 'warning no-redundancy: no-redundancy'],
  [
    'broken device',
    { ...spreadOut(), ...NO_FENCING },
    [],
    'warning no-redundancy: no-redundancy no-redundancy healthy',
  ],
  [
    'database unfenced',
    { ...spreadOut(), ...NO_FENCING },
    [kill('node-2')],
    'critical down: down unknown no-redundancy',
  ],
  ['idle peer unfenced', { ...ON_DISK, ...NO_FENCING }, [kill('node-2')], 'critical no-redundancy: no-redundancy'],
  [
    'active peer unfenced',
    { ...ON_DISK, deviceWorks: (node) => node !== 'node-1' },
    [kill('node-1')],
    'critical unknown: unknown',
  ],
  ['no quorum', spreadOut(), [kill('node-2', 'node-3')], 'critical unknown: unknown unknown unknown'],
  ['cluster maintenance', ON_DISK, [maintain([], [])], 'warning maintenance: maintenance'],
  [
    'maintenance during an outage',
    failingStart('node-1', 'node-2'),
    [maintain([], [])],
    'warning maintenance: maintenance',
  ],
  ['peer in maintenance', ON_DISK, [maintain(['node-2'], [])], 'warning maintenance: no-redundancy'],
  ['disk in maintenance', ON_DISK, [maintain([], ['data'])], 'warning maintenance: no-redundancy'],
  [
    'unmanaged',
    {},
    [ask({ type: 'configure', origin: 'test', document: document('defaults: { is-managed: false }\n') })],
    'warning no-redundancy: no-redundancy',
  ],
  ['one node', { nodeCount: 1 }, [], 'warning no-redundancy: no-redundancy'],
];

const sentencesOf = ({ verdict: { headline, takeover, problems } }: StatusView): string =>
  [
    headline,
    ...(takeover ? [takeover] : []),
    ...problems.flatMap(({ summary, cause, nextStep, details, acknowledgeable }) => [
      `- ${summary}${acknowledgeable ? ' (acknowledgeable)' : ''}`,
      ...(cause ? [`  ${cause}`] : []),
      `  [${nextStep?.action?.type ?? 'text'}] ${nextStep?.text}`,
      ...(details ? [`  [details] ${details}`] : []),
    ]),
  ].join('\n');

it('reports the state, each cause once, and a next step, equally on all nodes', { timeout: 300_000 }, async () => {
  const texts = SITUATIONS.map(([name, options, acts, expected]) => {
    const scene = Scene.started(options);
    let status = agreedStatus(scene);
    for (const act of acts) {
      act(scene);
      status = agreedStatus(scene);
    }
    const { verdict, services, resources, fencing } = status;
    const states = services.map(({ state }) => state).join(' ');
    expect.soft(`${verdict.severity} ${verdict.state}: ${states}`, name).toBe(expected);
    expect
      .soft(
        verdict.problems.filter(({ nextStep }) => nextStep === null),
        name,
      )
      .toEqual([]);
    const covered = new Set(services.flatMap((each) => [...each.resources, ...each.dependencies]));
    expect.soft(covered, name).toEqual(new Set(resources.map(({ id }) => id)));
    for (const { lastError } of fencing.pending)
      expect.soft(JSON.stringify([verdict, services]).split(lastError?.slice(1) ?? ''), name).toHaveLength(2);
    return `# ${name}\n${sentencesOf(status)}\n`;
  });
  await expect(texts.join('\n')).toMatchFileSnapshot('golden/verdicts.txt');
});

it.each([
  ['a failover', (scene: Scene) => scene.kill('node-1'), 'critical'],
  ['a move', standby('node-1'), 'warning'],
] as const)('names the outage during %s, and never only the work in progress', (_, act, expected) => {
  const scene = Scene.started(ON_DISK);
  const severities = new Set<string>();
  act(scene);
  scene.runUntil(() => {
    const { verdict, services } = scene.core('node-2').status();
    if (services[0]?.state === 'down') {
      severities.add(verdict.severity);
      expect(verdict.headline).toMatch(/^service is (down|starting)/);
      expect(verdict.problems.filter(({ id }) => id.startsWith('busy'))).toEqual([]);
    }
    return scene.placeOf('web') === 'node-2';
  });
  expect([...severities]).toEqual([expected]);
});

const LATE = { unansweredMs: 2000 };

it.each([
  ['an idle peer', ON_DISK, [LATE, LATE], 'warning no-redundancy: no-redundancy'],
  ['a peer with a service', spreadOut(), [LATE, LATE], 'unknown unknown: no-redundancy unknown no-redundancy'],
  ['a peer that replies on one link', ON_DISK, [LATE, {}], 'ok healthy: healthy'],
  ['a peer that is briefly late', ON_DISK, [LATE, { unansweredMs: 1999 }], 'ok healthy: healthy'],
])('reports the silence of %s truly while the ring waits for it', (_, options, links, expected) => {
  const scene = Scene.started(options);
  agreedStatus(scene);
  setLinks(scene, links);
  const { verdict, services } = scene.core('node-1').status();
  expect(`${verdict.severity} ${verdict.state}: ${services.map(({ state }) => state).join(' ')}`).toBe(expected);
  if (verdict.severity !== 'ok')
    expect(verdict).toMatchObject({
      takeover: null,
      problems: [{ summary: 'node-2 is not responding.', countdown: { label: 'Time left for the node to respond' } }],
    });
});

it('sends no alert and keeps an acknowledgment during a pause that the timing tolerates', () => {
  const scene = Scene.started(ON_DISK);
  scene.restartManager('node-2');
  agreedStatus(scene);
  standby('node-2')(scene);
  const { id, summary } = agreedStatus(scene).verdict.problems[0] ?? expect.fail();
  expect(scene.ask('node-1', { type: 'acknowledge', id, summary }, 'repair').refusal).toBeUndefined();
  const [before, alerts] = [agreedStatus(scene).verdict, [...scene.alerts]];
  setLinks(scene, [LATE, LATE]);
  // The DC reviews the acknowledgments after a change.
  expect(scene.core('node-1').state.dc).toBe('node-1');
  ask({ type: 'configure', origin: 'test', document: ON_DISK.document?.replace(': 100', ': 7') ?? '' })(scene);
  scene.runFor(30_000);
  setLinks(scene, [{}, {}]);
  expect([agreedStatus(scene).verdict, scene.alerts]).toEqual([before, alerts]);
});

it.each([
  [
    'has left',
    (scene: Scene) => scene.submit('node-2', { type: 'leave', stopServices: true }),
    'node-2 has left the cluster.',
  ],
  ['was fenced', kill('node-2'), 'node-2 was fenced and has not rejoined.'],
])('does not call a node paused that %s, although its links still count as up', (_, act, summary) => {
  const scene = Scene.started(ON_DISK);
  act(scene);
  scene.runFor(10_000);
  setLinks(scene, [LATE, LATE]);
  expect(scene.core('node-1').status().verdict.problems).toMatchObject([{ summary }]);
});

it('does not advise a recovery on a node that cannot use any link', () => {
  const scene = Scene.started(spreadOut());
  kill('node-2', 'node-3')(scene);
  const stepOf = () => scene.core('node-1').status().verdict.problems[0]?.nextStep;
  expect(stepOf()?.action).toEqual({ type: 'recover', resource: null, node: null });
  setLinks(scene, [{ state: 'down', localProblem: 'the port is in use' }]);
  expect(stepOf()).toMatchObject({ text: expect.stringContaining('holds the port'), action: null });
});

it.each([
  ['one link', [{}, { state: 'down', localProblem: 'the port is in use' }], /^link-/],
  ['the last link', [{ state: 'down', localProblem: 'the port is in use' }], /^warning-/],
] as const)('says once why this node cannot use %s', (_, links, id) => {
  const scene = Scene.started(spreadOut());
  setLinks(scene, links);
  const { problems } = scene.core('node-1').status().verdict;
  const about = problems.filter((each) => /node-1 cannot use link \d: the port is in use/.test(JSON.stringify(each)));
  expect(about).toMatchObject([{ id: expect.stringMatching(id) }]);
});

it('does not count a spare as a service that is missing', () => {
  const text = document('  spare: { agent: "ocf:heartbeat:Dummy", target-role: Stopped }\n', 2, {
    resources: [...GROUP, 'queue', 'backup', 'mail'],
  });
  expect(agreedStatus(Scene.started({ document: text })).verdict.headline).toBe('All 4 services are running.');
});

it('names the node that really takes over', () => {
  const scene = Scene.started(spreadOut());
  const promised = agreedStatus(scene).services.find(({ id }) => id === 'backup')?.takeoverNode;
  scene.lose('node-3');
  expect(promised).toBe(scene.placeOf('backup') ?? expect.fail());
});

it('alerts with the sentences of the status', () => {
  const scene = Scene.started({ ...spreadOut(), ...NO_FENCING });
  scene.kill('node-2');
  scene.runUntil(() => scene.alerts.length > 0);
  expect(scene.alerts[0]).toContain(agreedStatus(scene).verdict.headline);
});

it.each([
  [20_000, []],
  [90_000, [/service is down.*package upgrade on node-1/, /service is running again/]],
])('alerts on a restart by the host only if it lasts: %i simulated ms', (simulatedMs, alerts) => {
  const scene = Scene.started(ON_DISK);
  for (const isInProgress of [true, false]) {
    hostRestart(isInProgress)(scene);
    scene.runFor(simulatedMs);
  }
  expect(scene.alerts).toEqual(alerts.map((text) => expect.stringMatching(text)));
});

it('keeps a running service down until the database that it needs is promoted again', () => {
  const text = document('  - { locate: service, prefer: node-3 }\n', 3, { resources: [...GROUP, 'data'] });
  const scene = Scene.started({ nodeCount: 3, document: text.replace(/.*colocate.*\n/, '') });
  const services = () => scene.core('node-3').status().services;
  scene.kill(services()[1]?.nodes[0] ?? '');
  scene.runUntil(() => services()[1]?.state === 'down');
  expect(scene.placeOf('web')).toBe('node-3');
  scene.runUntil(() => {
    const [portal, database] = services();
    if (database?.state === 'down') expect(portal?.state).toBe('down');
    return database?.state !== 'down';
  });
});

it('gives a manager that is down as the only problem, with the time that it has to return', () => {
  const scene = Scene.started(ON_DISK);
  scene.restartManager('node-1', 30_000);
  scene.runFor(5000);
  const { at, verdict } = scene.core('node-2').status();
  expect(verdict.problems).toMatchObject([{ summary: 'The manager on node-1 is down.', cause: null }]);
  expect(Date.parse(verdict.problems[0]?.countdown?.endsAt ?? '') - Date.parse(at)).toBeCloseTo(40_000, -3);
});

it.each([
  ['fencing', 'fencing-started', { devicesReportPower: false }],
  ['a watchdog', 'self-fenced', { document: document('', 2, { witness: WITNESS, fencing: 'none' }) }],
])('says one sentence while it waits for %s, and counts down to the end of the wait', (_, code, options) => {
  const scene = Scene.started(options);
  scene.runFor(20_000);
  scene.kill('node-1');
  const first = () => scene.core('node-2').status().verdict.problems[0];
  // The turn at the witness has a countdown of its own.
  scene.runUntil(() => Boolean(first()?.countdown) && scene.core('node-2').status().witness?.state !== 'changing');
  const problem = first();
  expect(problem).toMatchObject({ cause: null, nextStep: null, details: expect.any(String) });
  const end = () => reportingOf(scene.core('node-2').state).journal.find((entry) => entry.code === code);
  scene.runUntil(() => end() !== undefined);
  expect(Date.parse(end()?.at ?? '')).toBeCloseTo(Date.parse(problem?.countdown?.endsAt ?? ''), -3.3);
});

it('names the dependency that keeps a service down', () => {
  const scene = Scene.started({ ...spreadOut(), ...NO_FENCING });
  kill('node-2')(scene);
  const [dependent, needed] = agreedStatus(scene).services;
  expect(dependent?.cause).toBe(`It depends on ${needed?.id}. ${needed?.cause}`);
});

it('keeps an acknowledgment through a restart by the host', () => {
  const scene = Scene.started(ON_DISK);
  standby('node-2')(scene);
  const { id, summary } = agreedStatus(scene).verdict.problems[0] ?? expect.fail();
  scene.ask('node-1', { type: 'acknowledge', id, summary }, 'known');
  for (const isInProgress of [true, false]) {
    hostRestart(isInProgress)(scene);
    scene.runFor(5000);
  }
  expect(agreedStatus(scene).verdict.severity).toBe('ok');
});
