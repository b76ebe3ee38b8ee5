/** Tests how the events of real managers are grouped into incidents. Simulated rings report no links, so the tests do. */
import { clusterHistory, type JournalEntry, reportingOf, withLatestEvents } from '@nyx/crm/core';
import { nodeName } from '@nyx/foundation';
import { describe, expect, it } from 'vitest';
import { DETECTION_SKEW_MS } from '../../src/managed/scenario/ring-scenario.ts';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

const WITH_MAIL = document('', 2, { resources: [...GROUP, 'mail'], stickiness: 100 });

const historyOf = (scene: Scene) => clusterHistory(scene.core('node-2'), []);
const problemsOf = (scene: Scene) => historyOf(scene).incidents({ only: 'problems' });
/** Returns the outages in detail, oldest first. */
const outagesOf = (scene: Scene) =>
  historyOf(scene)
    .incidents({ only: 'outages' })
    .flatMap(({ id }) => historyOf(scene).incident(id) ?? [])
    .reverse();
const startsIn = (events: readonly JournalEntry[] = []) =>
  events.flatMap(({ kind, data, resource }) =>
    kind === 'operation-finished' && data.operation === 'start' ? [resource] : [],
  );
const codesIn = (events: readonly JournalEntry[] = []) => events.map(({ code }) => code);

/** Gives each manager one poll of its ring, in which link 0 of `broken` is down. */
function pollLinks(scene: Scene, broken: string | null): void {
  for (const { name, manager } of scene.cluster.hosts) {
    const peers = scene.cluster.hosts.map((host) => nodeName(host.name)).filter((peer) => peer !== name);
    const links = peers.flatMap((peer) =>
      [0, 1].map((link) => ({
        ...{ peer, link, localAddress: name, peerAddress: peer, sinceMs: 0, roundTripUs: 1, flaps: 0 },
        ...{ heardMsAgo: 0, contactMsAgo: 0 },
        state: link === 0 && (broken === name || broken === peer) ? ('down' as const) : ('up' as const),
      })),
    );
    manager?.take({ type: 'links', links, refusedPeers: [], conflictingPeers: [], detectionSkewMs: DETECTION_SKEW_MS });
  }
  scene.runFor(400);
}

describe('a failed link', () => {
  it('is one incident for all peers and all its repetitions, and ends with its recovery', () => {
    const scene = Scene.started({ nodeCount: 3 });
    for (const broken of ['node-2', null, 'node-2', null, 'node-2', 'node-2']) {
      pollLinks(scene, broken);
      scene.runFor(5000);
    }
    const found = () => historyOf(scene).incidents({ search: 'LINK 0' });
    expect(found()).toMatchObject([{ ongoing: true, level: 'warning', outage: null, cause: { count: 3 } }]);
    expect(
      historyOf(scene)
        .incident(found()[0]?.id ?? 0)
        ?.steps.at(-1)?.level,
    ).toBe('warning');
    pollLinks(scene, null);
    expect(found()).toMatchObject([{ ongoing: false, recoveredAt: expect.any(String), eventCount: 12 }]);
  });

  it('sends one alert if it lasts, and one recovery, but no recovery when only its peer is gone', () => {
    const scene = Scene.started({ document: document('', 2, { hasSpareLink: true }) });
    const ofLink = () => scene.alerts.filter((text) => /^(Resolved: )?Link 0/.test(text));
    pollLinks(scene, 'node-2');
    scene.runFor(200_000);
    expect(ofLink()).toEqual([expect.stringMatching(/^Link 0 between node-1 and node-2 is down/)]);
    expect(problemsOf(scene)).toHaveLength(1);
    scene.lose('node-2');
    scene.runFor(60_000);
    expect(ofLink()).toHaveLength(1);
    scene.boot('node-2');
    scene.runFor(20_000);
    pollLinks(scene, null);
    scene.runFor(60_000);
    expect(ofLink().slice(1)).toEqual([expect.stringMatching(/^Resolved: Link 0/)]);
  });

  it.each([
    ['failure', null, 'node-2'],
    ['recovery', 'node-2', null],
  ])('has its %s logged once, although the reporting manager was away at the time', (_, before, after) => {
    const scene = Scene.started();
    pollLinks(scene, before);
    scene.restartManager('node-1');
    for (let poll = 0; poll < 30; poll++) pollLinks(scene, after);
    expect(historyOf(scene).incidents({ search: 'link 0' })).toMatchObject([
      { ongoing: after !== null, eventCount: after ? 1 : 2 },
    ]);
  });
});

describe('an outage', () => {
  it('is not recorded for the start of a service that was stopped before its node was fenced', () => {
    const scene = Scene.started();
    scene.ask('node-2', { type: 'stop', resource: 'service' });
    scene.settle();
    scene.lose('node-1');
    scene.ask('node-2', { type: 'start', resource: 'service' });
    scene.runFor(30_000);
    expect([scene.placeOf('web'), outagesOf(scene)]).toEqual(['node-2', []]);
  });

  it('is not blamed on earlier work if the host restarts the service', () => {
    const scene = Scene.started();
    scene.runFor(20_000);
    scene.host('node-1').agents?.setRestarting('web', true);
    scene.runFor(70_000);
    expect(outagesOf(scene)).toMatchObject([{ cause: { message: expect.stringContaining('package upgrade') } }]);
  });

  it('is kept if an operator stops the failed service before the first alert', () => {
    const scene = Scene.started();
    scene.crash('web');
    scene.runUntil(() => outagesOf(scene).length > 0);
    scene.ask('node-2', { type: 'stop', resource: 'service' });
    scene.runFor(60_000);
    scene.ask('node-2', { type: 'start', resource: 'service' });
    scene.runFor(30_000);
    expect(outagesOf(scene)).toMatchObject([{ outage: { endedAt: expect.any(String) } }]);
    expect(scene.alerts).toEqual([expect.stringContaining('service is down.'), expect.stringContaining('again')]);
  });

  it('lasts through failed fencing and a confirmation, even if its cause leaves the event log', () => {
    const scene = Scene.started({ deviceWorks: () => false });
    scene.kill('node-1');
    scene.runFor(300_000);
    expect(problemsOf(scene)).toMatchObject([{ ongoing: true, outage: { endedAt: null, certain: false } }]);
    const [saved, savedSeq] = [historyOf(scene).outagesToSave(1), reportingOf(scene.core('node-2').state).lastSeq];
    scene.ask('node-2', { type: 'recover', confirm: ['node-1'] });
    scene.runFor(30_000);
    const [outage, ...others] = outagesOf(scene);
    expect(others).toEqual([]);
    expect(codesIn(outage?.events)).toContain('power-off-confirmed');
    expect(startsIn(outage?.events)).toEqual(GROUP);
    const failures = outage?.events.filter(({ kind }) => kind === 'fencing-failed') ?? [];
    expect(failures.length).toBeGreaterThan(3);
    expect(outage?.steps.filter(({ seq }) => failures.some((each) => each.seq === seq))).toMatchObject([
      { count: failures.length },
    ]);
    const timeOf = (code: string) => Date.parse(outage?.events.findLast((each) => each.code === code)?.at ?? '');
    expect(Math.abs(timeOf('service-back') - timeOf('resource-moved'))).toBeLessThan(1000);

    const { state, configuration } = scene.core('node-2');
    const journal = reportingOf(state).journal.filter(({ seq }) => seq > savedSeq);
    const restored = clusterHistory({ state: withLatestEvents(state, journal.length), configuration }, saved).incident(
      outage?.id ?? 0,
    );
    expect(restored).toMatchObject({ outage: outage?.outage, steps: outage?.steps });
  });

  it('is not merged with the simultaneous failure of another service or of a link', () => {
    const scene = Scene.started({ document: WITH_MAIL });
    scene.crash('web');
    scene.crash('mail');
    pollLinks(scene, 'node-1');
    scene.runFor(60_000);
    const found = outagesOf(scene).map(({ outage, events }) => `${outage?.services}: ${startsIn(events)}`);
    expect(found.sort()).toEqual(['mail: mail', 'service: web']);
    expect(problemsOf(scene)).toHaveLength(3);
    for (const resource of ['service', 'web', 'mail'])
      expect(historyOf(scene).incidents({ resource, only: 'problems' })).toHaveLength(1);
    const events = outagesOf(scene).flatMap((outage) => outage.events);
    const starts = (resource: string) => startsIn(events.filter(historyOf(scene).matcher({ resource })));
    expect(['service', 'web', 'disk'].map(starts)).toEqual([['web'], ['web'], []]);
  });

  it('includes the failed starts and the cleanup that ended it, but not a command for another service', () => {
    let isBroken = false;
    const scene = Scene.started({
      document: WITH_MAIL,
      agent: ({ resource, operation }) =>
        isBroken && resource === 'web' && operation === 'start' ? { exitCode: 1 } : null,
    });
    isBroken = true;
    scene.crash('web');
    scene.runFor(100_000);
    scene.ask('node-2', { type: 'restart', resource: 'mail' });
    scene.settle();
    isBroken = false;
    scene.ask('node-2', { type: 'cleanup', resource: null, node: null });
    scene.runFor(30_000);
    const [outage, ...others] = outagesOf(scene);
    expect([outage?.ongoing, others]).toEqual([false, []]);
    expect(codesIn(outage?.events.filter(({ kind }) => kind === 'command'))).toEqual(['failures-cleared']);
    expect(startsIn(outage?.events).at(-1)).toBe('web');
  });

  it('begins when the node is lost, also in maintenance mode', () => {
    const scene = Scene.started();
    const maintain = (begins: boolean) =>
      scene.ask('node-2', { type: 'maintenance', begins, nodes: [], resources: [] });
    maintain(true);
    scene.settle();
    scene.kill('node-1');
    scene.runFor(100_000);
    expect(scene.core('node-2').status().verdict.headline).toContain('service may be down');
    expect(scene.alerts.join()).toContain('service may be down');
    maintain(false);
    scene.runFor(60_000);
    const simulatedDowntimeMs = outagesOf(scene)[0]?.outage?.downtimeMs;
    expect(simulatedDowntimeMs).toBeGreaterThan(100_000);
  });

  it('is kept unchanged if the service is stopped directly after its recovery', () => {
    const scene = Scene.started();
    scene.crash('web');
    scene.runUntil(() => Boolean(outagesOf(scene)[0]?.outage?.endedAt));
    const outage = outagesOf(scene)[0]?.outage;
    for (const type of ['stop', 'start'] as const) {
      scene.ask('node-2', { type, resource: 'service' });
      scene.runFor(30_000);
      expect(outagesOf(scene)[0]).toMatchObject({ outage });
    }
    expect(outagesOf(scene).map(({ events }) => events[0]?.code)).toEqual([
      'resource-failure-detected',
      'stop-requested',
    ]);
  });

  it('has its own cause when it follows another one', () => {
    const scene = Scene.started();
    const faults = [
      () => scene.lose('node-1'),
      () => scene.crash('web'),
      () => scene.crash('web'),
      () => scene.ask('node-2', { type: 'standby', nodes: ['node-2'], stopServices: true }),
      () => scene.boot('node-1'),
      () => scene.kill('node-1', 'node-2'),
      () => scene.boot(),
    ];
    for (const fault of faults) {
      fault();
      scene.runFor(80_000);
    }
    expect(outagesOf(scene).map(({ events, outage }) => outage?.endedAt && events[0]?.code)).toEqual([
      ...['node-unresponsive', 'resource-failure-detected', 'resource-failure-detected'],
      ...['standby-started', 'cluster-rebooted'],
    ]);
    expect(problemsOf(scene).filter(({ outage, cause }) => !outage && !cause.message.includes('standby'))).toEqual([]);
  });
});

describe('the end of maintenance mode', () => {
  function afterMaintenance(during: (scene: Scene) => void): Scene {
    const scene = Scene.started();
    for (const begins of [true, false]) {
      scene.ask('node-2', { type: 'maintenance', begins, nodes: [], resources: [] });
      scene.settle();
      if (begins) during(scene);
      scene.runFor(25_000);
    }
    scene.expectService('node-1');
    return scene;
  }

  it.each(GROUP)('lists an outage of unknown duration if %s has died meanwhile', (resource) => {
    expect(outagesOf(afterMaintenance((scene) => scene.crash(resource)))).toMatchObject([
      {
        cause: { message: expect.stringContaining(`${resource} was found down when maintenance mode ended`) },
        outage: { services: ['service'], endedAt: expect.any(String), downtimeMs: null },
      },
    ]);
  });

  it.each([
    ['nothing has changed', {}],
    ['it restarts a resource whose parameters have changed', { variants: { address: 2 } }],
  ])('is no fault if %s', (_, terms) => {
    const configure = { type: 'configure', document: document('', 2, terms), origin: 'new.yaml' } as const;
    const scene = afterMaintenance((each) => each.ask('node-2', configure));
    expect([scene.alerts, outagesOf(scene).filter(({ outage }) => outage?.downtimeMs === null)]).toEqual([[], []]);
  });
});

it('dates the loss of a node from its last reply, and its event from the new membership', () => {
  const scene = Scene.started({ hasLinks: true, devicesReportPower: false });
  scene.lose('node-1');
  const [incident] = outagesOf(scene);
  const [loss] = incident?.events ?? [];
  expect(loss?.data.silentMs).toBeGreaterThan(0);
  expect(Date.parse(loss?.at ?? '') - Date.parse(incident?.cause.at ?? '')).toBe(loss?.data.silentMs);
});

it('finds an incident by words that its event has in another order', () => {
  const scene = Scene.started();
  scene.ask('node-2', { type: 'standby', nodes: ['node-1'], stopServices: false });
  scene.settle();
  const found = (search: string) => historyOf(scene).incidents({ search }).length;
  expect(['node-1 standby', ' STANDBY  node-1', 'node-1 standby quorum'].map(found)).toEqual([1, 1, 0]);
});

it('gives each service of a recovery alert its own downtime', () => {
  let isSlow = false;
  const scene = Scene.started({
    document: WITH_MAIL,
    agent: ({ resource, operation }) =>
      isSlow && operation === 'start' ? { durationMs: resource === 'mail' ? 8000 : 2000 } : null,
  });
  isSlow = true;
  scene.crash('web');
  scene.crash('mail');
  scene.runFor(90_000);
  expect(scene.alerts.at(-1)).toMatch(/mail: Estimated downtime: about [^:]*\. service: Estimated downtime: about/);
});

it('keeps the alert about a lasting failure in the incident of that failure', () => {
  let isBroken = false;
  const scene = Scene.started({
    agent: ({ resource, operation }, node) =>
      isBroken && resource === 'web' && operation === 'start' && node === 'node-1' ? { exitCode: 1 } : null,
  });
  isBroken = true;
  scene.crash('web');
  scene.runFor(200_000);
  const [incident, ...others] = problemsOf(scene);
  expect(others).toEqual([]);
  expect(codesIn(historyOf(scene).incident(incident?.id ?? 0)?.events)).toContain('problem-found');
  expect(historyOf(scene).incidents({ resource: 'web', only: 'problems' })).toEqual([incident]);
});

it.each([
  ['node', (scene: Scene) => scene.lose('node-1')],
  ['link', (scene: Scene) => pollLinks(scene, 'node-2')],
])('dates the alert about a lost %s as its incident', (_, lose) => {
  const scene = Scene.started({
    document: document('', 2, { hasSpareLink: true }),
    hasLinks: true,
    devicesReportPower: false,
  });
  lose(scene);
  scene.runFor(70_000);
  const { cause, events } = historyOf(scene).incident(problemsOf(scene).at(-1)?.id ?? 0) ?? {};
  const alert = events?.find(({ code }) => code === 'problem-found');
  expect(Date.parse(String(alert?.data.beganAt))).toBeCloseTo(Date.parse(cause?.at ?? ''), -2);
});
