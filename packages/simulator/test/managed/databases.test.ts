/** Tests the rule for the two copies of a database, and what the status and the alerts say about them. */

import type { DatabaseKind } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { queryHandlers } from '../../../crm/src/query-worker/query-handlers.ts';
import { OTHER_BUILD } from '../../src/managed/checkers/other-build.ts';
import { DatabaseServers, withDatabase } from '../../src/managed/world/database-servers.ts';
import { type DocumentTerms, WITNESS } from '../../src/managed/world/documents.ts';
import { document } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const KINDS: readonly DatabaseKind[] = ['postgresql', 'mariadb', 'redis'];
const [FIRST, SECOND] = ['node-1', 'node-2'];
/** Longer than any wait of the rule. */
const LONG_MS = 60_000;

interface PairOptions extends SceneOptions {
  readonly documentTerms?: Partial<DocumentTerms>;
  readonly featureLevel?: number;
}

function booted(kind: DatabaseKind, { documentTerms, featureLevel, ...options }: PairOptions = {}) {
  const text = withDatabase(document('', 2, documentTerms), kind);
  const scene = new Scene({ document: text, ...options });
  const servers = new DatabaseServers(scene.cluster, kind);
  scene.cluster.addChecker(servers);
  if (featureLevel) scene.host(SECOND).release = (environment) => ({ ...environment, featureLevel });
  scene.boot();
  const status = () => scene.cluster.hosts.findLast(({ answers }) => answers)?.manager?.core.status();
  const states = () =>
    status()
      ?.databases[0]?.copies.map(({ state }) => state)
      .join();
  const steps = () =>
    status()
      ?.verdict.problems.map(({ nextStep }) => nextStep?.text)
      .join(' ') ?? '';
  const until = (wanted: string) =>
    scene.runUntil(() => states() === wanted && status()?.settled === true, 120_000, wanted);
  const untilWrite = (limitMs: number) => {
    scene.runFor(300);
    const sinceMs = scene.nowMs;
    scene.runUntil(() => servers.lastAcknowledgedMs > sinceMs, limitMs, 'an acknowledged write');
  };
  return { scene, servers, text, status, states, steps, until, untilWrite };
}

/** The first node is the primary, and the second a current replica. */
function started(kind: DatabaseKind, options?: PairOptions) {
  const pair = booted(kind, options);
  pair.until('primary,current');
  return pair;
}

/** The first node has died after it had committed alone. */
function withStaleReplica(kind: DatabaseKind) {
  const pair = started(kind);
  pair.servers.isLinkBroken = true;
  pair.untilWrite(5000);
  pair.scene.kill(FIRST);
  pair.servers.isLinkBroken = false;
  pair.scene.runFor(LONG_MS);
  return pair;
}

describe.skipIf(OTHER_BUILD).each(KINDS)('%s', (kind) => {
  it('switches over and fails over without an operator, and the former primary rejoins', () => {
    const { scene, status, until } = started(kind);
    scene.runFor(3000);
    expect(status()?.verdict).toMatchObject({ state: 'healthy', takeover: expect.stringContaining('takes over') });
    expect(scene.ask(FIRST, { type: 'move', resource: 'data', node: SECOND }).refusal).toBeUndefined();
    until('current,primary');
    scene.kill(SECOND);
    until('primary,stopped');
    scene.boot(SECOND);
    until('primary,current');
  });

  it.each([false, true])('commits alone after a broken link, and promises no takeover; maintenance: %s', (begins) => {
    const { scene, servers, status, until, untilWrite } = started(kind);
    if (begins) scene.ask(FIRST, { type: 'maintenance', begins, nodes: [], resources: [] });
    servers.isLinkBroken = true;
    untilWrite(5000);
    scene.runFor(3000);
    expect(status()?.databases[0]?.copies[1]).toMatchObject({ state: 'broken', error: 'no route' });
    expect(status()?.verdict.state).not.toBe('healthy');
    expect(scene.ask(FIRST, { type: 'move', resource: 'data', node: SECOND }).refusal).toBeDefined();
    servers.isLinkBroken = false;
    until('primary,current');
    expect(scene.fenced).toEqual([]);
  });

  it('waits for the last primary instead of promoting a stale replica', () => {
    const { scene, servers, steps, until } = withStaleReplica(kind);
    expect(servers.primary).toBeUndefined();
    expect(steps()).toMatch(/Start node-1, which may have newer data.*nyxctl database promote data node-2/);
    scene.boot(FIRST);
    until('primary,current');
  });

  it('keeps the returning copy disconnected after a forced promotion, until it is rebuilt', () => {
    const { scene, servers, steps, until } = withStaleReplica(kind);
    const promote = { type: 'promote-database', resource: 'data', node: SECOND, acceptDataLoss: true } as const;
    expect(scene.ask(SECOND, { ...promote, acceptDataLoss: false }).refusal?.remedy).toContain('--accept-data-loss');
    servers.expect({ command: promote });
    scene.ask(SECOND, promote);
    scene.boot(FIRST);
    until('held,primary');
    scene.runFor(LONG_MS);
    expect(steps()).toContain('nyxctl database rebuild data node-1');
    const rebuild = { type: 'rebuild-database', resource: 'data', node: FIRST } as const;
    expect(scene.ask(FIRST, { ...rebuild, node: SECOND }).refusal?.message).toContain('never rebuilt');
    servers.expect({ command: rebuild });
    scene.ask(SECOND, rebuild);
    until('current,primary');
  });

  it('fails over if the loss of the service network also breaks replication', () => {
    const { scene, servers, untilWrite } = started(kind);
    servers.isLinkBroken = true;
    servers.unreached.add(scene.host(FIRST));
    scene.runFor(1200);
    scene.impair(FIRST, 'no carrier');
    untilWrite(10_000);
    expect([servers.primary?.name, scene.fenced]).toEqual([SECOND, []]);
  });
});

describe.skipIf(OTHER_BUILD)('a lost replica', () => {
  it('holds up commits until it is fenced, which is an outage with a way out', () => {
    let isWorking = true;
    const { scene, status, steps, untilWrite } = started('postgresql', { deviceWorks: () => isWorking });
    isWorking = false;
    scene.kill(SECOND);
    scene.runFor(LONG_MS);
    expect(status()).toMatchObject({ databases: [{ commitsWait: true }], services: [{ state: 'down' }] });
    expect(JSON.stringify(status()?.verdict)).toMatch(/ommits on data wait on node-1 until node-2 is fenced/);
    expect(steps()).toContain('nyxctl recover');
    scene.ask(FIRST, { type: 'recover', confirm: [SECOND] });
    untilWrite(2000);
  });

  it('is not mistaken for a fault of the primary in the moment after its fencing', () => {
    let isWorking = false;
    const { scene, status, steps } = started('postgresql', { deviceWorks: () => isWorking });
    scene.kill(SECOND);
    scene.runFor(LONG_MS);
    isWorking = true;
    scene.runUntil(() => status()?.nodes[1]?.state === 'fenced', 10 * LONG_MS, 'the fencing');
    expect(steps()).toContain('The commits normally continue within seconds');
  });

  it('holds up commits only until the primary has won at the witness', () => {
    const documentTerms = { witness: WITNESS, fencing: 'none' } as const;
    const { scene, untilWrite } = started('postgresql', { documentTerms });
    scene.awaitWitness();
    scene.kill(SECOND);
    untilWrite(LONG_MS);
    expect(scene.core(FIRST).state.nodes[1]?.condition).toBe('lost');
  });
});

describe.skipIf(OTHER_BUILD)('a former primary', () => {
  it('that boots alone says before a recover that it would be promoted again', () => {
    const { scene, until } = started('postgresql');
    scene.kill(FIRST);
    until('stopped,primary');
    scene.kill(SECOND);
    scene.boot(FIRST);
    scene.runFor(5000);
    expect(scene.core(FIRST).recovery().risk).toContain(
      'data will be promoted on node-1, even if node-2 has taken over',
    );
  });
});

describe.skipIf(OTHER_BUILD)('a replica', () => {
  it.each([
    ['is promoted after a recover if its manager has run', false, SECOND],
    ['is not promoted after a recover if it has booted', true, undefined],
  ])('%s', (_, boots, primary) => {
    let isWorking = true;
    const { scene, servers } = started('postgresql', { deviceWorks: () => isWorking });
    isWorking = false;
    scene.kill(FIRST, ...(boots ? [SECOND] : []));
    scene.boot(SECOND);
    scene.runFor(5000);
    scene.ask(SECOND, { type: 'recover', confirm: [FIRST] });
    scene.runFor(LONG_MS);
    expect(servers.primary?.name).toBe(primary);
  });

  it('with a long backlog shows its lag, and applies it before it is promoted', () => {
    const { scene, servers, status, until } = started('mariadb');
    servers.pauseReplica(true);
    scene.runFor(LONG_MS);
    expect(status()?.databases[0]?.copies[1]).toMatchObject({ state: 'catching-up', lagMs: expect.any(Number) });
    scene.kill(FIRST);
    until('stopped,primary');
  });

  it('that lacks the last writes of a demoted Redis primary is not promoted', () => {
    const { scene, servers, until } = started('redis');
    servers.isLinkBroken = true;
    scene.runFor(500);
    scene.ask(FIRST, { type: 'move', resource: 'data', node: SECOND });
    scene.runUntil(() => scene.log.includes(`demote data ${FIRST}`));
    until('primary,broken');
    servers.isLinkBroken = false;
    until('primary,current');
    expect(scene.log).not.toContain(`promote data ${SECOND}`);
  });

  it('that clients cannot reach is no destination of a move, and the refusal names the network', () => {
    const { scene } = started('redis');
    const failure = { reason: 'its service interface has no carrier', affectsClients: true };
    scene.host(SECOND).manager?.take({ type: 'network-failure', failure });
    scene.runFor(5000);
    const { refusal } = scene.ask(FIRST, { type: 'move', resource: 'data', node: null });
    expect(refusal?.message).toContain('data would not stay on node-2: clients cannot reach that node');
  });

  it('that cannot start with its data gets the rebuild as its step, and why suggests no cleanup', () => {
    let isBroken = false;
    const agent: SceneOptions['agent'] = ({ kind }, node) =>
      isBroken && kind === 'start' && node === SECOND ? { exitCode: 90, takesEffect: false } : null;
    const { scene, text, until } = started('postgresql', { agent });
    isBroken = true;
    scene.host(SECOND).agents?.crashResource('data');
    const line = 'nyxctl database rebuild data node-2';
    scene.runUntil(() => scene.alerts.some((alert) => alert.includes(line)), 600_000, 'the alert');
    const why = JSON.stringify(
      queryHandlers({}).why(scene.core(SECOND).schedulerModel() ?? expect.fail(), 'data', text),
    );
    expect(why).toContain('take the next step that the status shows');
    isBroken = false;
    scene.ask(FIRST, { type: 'rebuild-database', resource: 'data', node: SECOND });
    until('primary,current');
  });

  it('no longer shows the progress of a rebuild once it is current', () => {
    const { scene, status, until } = started('mariadb');
    const copiedBytes = () => status()?.databases[0]?.copies[1]?.rebuild?.copiedBytes ?? 0;
    scene.ask(FIRST, { type: 'rebuild-database', resource: 'data', node: SECOND });
    scene.runUntil(() => copiedBytes() > 0);
    until('primary,current');
    scene.runUntil(() => copiedBytes() === 0, LONG_MS, 'the end of the progress');
  });

  it('that keeps up causes no messages and no plans', () => {
    const { scene } = started('postgresql');
    // The next check of the fence devices comes after this time.
    scene.runFor(15_000);
    const { revision } = scene.core(FIRST).state;
    scene.runFor(20_000);
    expect(scene.core(FIRST).state.revision).toBe(revision);
  });
});

it.each(KINDS)('%s stores nothing of feature level 2 while a node lacks it, and still fails over', (kind) => {
  const { scene, servers, untilWrite } = booted(kind, { featureLevel: 1 });
  scene.settle();
  scene.write(FIRST, { scope: 'permanent', owner: FIRST, name: 'master-data', value: '100', delayMs: 0 });
  untilWrite(LONG_MS);
  scene.runFor(5000);
  expect(scene.core(FIRST).status()).toMatchObject({ requiredFeatureLevel: 1, databases: [] });
  scene.kill(FIRST);
  untilWrite(LONG_MS);
  expect(servers.primary?.name).toBe(SECOND);
});

it.skipIf(OTHER_BUILD).each([
  { featureLevel: 1, isNotified: true },
  { featureLevel: 2, isNotified: false },
])('only the agents of feature level 1 get notifications: $featureLevel', ({ featureLevel, isNotified }) => {
  const kinds = new Set<string>();
  const { scene } = booted('mariadb', {
    featureLevel,
    document: withDatabase(document(), 'mariadb').replace('promotable: {}', 'promotable: { notify: true }'),
    agent: ({ kind }) => {
      kinds.add(kind);
      return null;
    },
  });
  scene.settle();
  expect([kinds.has('start'), kinds.has('notify')]).toEqual([true, isNotified]);
});

describe('the service of a database', () => {
  const text = withDatabase(document(), 'postgresql').replace('ocf:nyx:', 'ocf:heartbeat:');

  it.each(['data', 'address'])('has the name of the database in an outage, if %s cannot start', (failing) => {
    const scene = Scene.started({
      document: text.replace('    retry: true\n', ''),
      agent: ({ kind, resource }) =>
        kind === 'start' && resource === failing ? { exitCode: 1, takesEffect: false } : null,
    });
    const { services, verdict } = scene.core(SECOND).status();
    expect(services).toMatchObject([{ id: 'data', state: 'down', addresses: ['192.0.2.7'] }]);
    expect(verdict.headline).toBe('data is down.');
    scene.runUntil(() => scene.alerts.length > 0, 600_000, 'an alert');
    expect(scene.alerts[0]).toMatch(/\bdata is down/);
  });

  it('includes its address, also with a client probe and beside a backup job', () => {
    const probed = text
      .replace('    promotable: {}\n', '$&    clients: "tcp://192.0.2.7:5432"\n')
      .replace('constraints: [', '  job: { agent: ocf:heartbeat:Dummy }\n$&{ colocate: job, with: promoted data }, ');
    const { services } = Scene.started({ document: probed }).core(SECOND).status();
    expect(services.map(({ id }) => id)).toEqual(['data', 'job']);
  });
});
