/** Tests that the status, the alerts and `what-if` tell the truth about a cluster with a witness. */
import { expectedTakeoverMs } from '@nyx/config';
import { reportingOf, statePredictor, whatIfQuestion } from '@nyx/crm/core';
import { ERROR_CATALOGUE } from '@nyx/foundation';
import { whatIf } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { ringScenario } from '../../src/managed/scenario/ring-scenario.ts';
import { SLOW_TIMINGS, setTiming } from '../../src/managed/world/differing-settings.ts';
import { type DocumentTerms, WITNESS } from '../../src/managed/world/documents.ts';
import { document } from './documents.ts';
import { codedProblems, Scene } from './scene.ts';

const ALERT_MS = 80_000;
const documentWith = (terms: Partial<DocumentTerms>): string =>
  document('', 2, { witness: WITNESS, fencing: 'none', ...terms });

function started(terms: Partial<DocumentTerms> = {}): Scene {
  const scene = Scene.started({ document: documentWith(terms) });
  scene.awaitWitness();
  return scene;
}

/** Runs until the node reports the state, and then for `moreMs`. Returns its status. */
function reach(scene: Scene, node: string, state: string | undefined, moreMs = 0) {
  const status = () => scene.host(node).manager?.core.status();
  for (let count = 0; count < 600 && status()?.witness?.state !== state; count++) scene.runFor(50);
  scene.runFor(moreMs);
  expect(status()?.witness?.state, status()?.witness?.reason).toBe(state);
  return scene.core(node).status();
}

describe('the status with a witness', () => {
  it('reports a failover by the watchdog, and never asks for an operator', () => {
    const scene = started();
    expect(reach(scene, 'node-2', 'ready', 3000)).toMatchObject({
      witness: {
        arbiter: 'witness',
        recorded: ['node-1', 'node-2'],
        nodes: Array(2).fill({ watchdog: { armed: true } }),
      },
      takeoverGaps: [],
      verdict: { problems: [] },
    });
    scene.kill('node-1');
    const contending = reach(scene, 'node-2', 'changing');
    expect(contending.takeoverGaps).toBeNull();
    const won = reach(scene, 'node-2', 'alone', 500);
    expect(won.nodes[0]?.pending).toContain('no action is needed');
    expect(codedProblems(won)).toEqual([]);
    expect(won).toMatchObject({ fencing: { pending: [{ state: 'self-fencing' }] } });
    expect(JSON.stringify([contending, won])).not.toMatch(/nyxctl recover|is blocked|powered off/);
    expect(reach(scene, 'node-2', 'alone', 15_000).witness?.nodes).toMatchObject(
      Array(2).fill({ watchdog: { armed: false }, takeoverMs: null }),
    );
    scene.expectService('node-2');
    expect(reach(scene, 'node-2', 'alone').nodes[0]?.pending).toContain('is off or has stopped its services');
    const { journal } = reportingOf(scene.core('node-2').state);
    const idle = journal
      .slice(journal.findLastIndex(({ kind }) => kind === 'node-lost'))
      .filter(({ kind }) => kind === 'settled');
    expect(idle.pop()).toMatchObject({ code: 'cluster-settled', parameters: { blocked: [] } });
    expect(idle.at(-1)).toMatchObject({ parameters: { awaited: 'watchdog' } });
    for (const entry of idle) expect(entry).toMatchObject({ code: 'takeover-waits', parameters: { blocked: [] } });
  });

  it('counts down through the whole failover of timing: vm, which takes as long as predicted', () => {
    const timeoutMs = 114_000;
    const witness = { ...WITNESS, watchdogMs: timeoutMs };
    const ring = { ...ringScenario(2), timing: SLOW_TIMINGS.vm.ring, modeledLinks: SLOW_TIMINGS.vm.links };
    const scene = Scene.started({
      document: document('timing: vm\n', 2, { witness, fencing: 'none' }),
      terms: { ring },
    });
    for (const host of scene.cluster.hosts) setTiming(scene.cluster, host, SLOW_TIMINGS.vm);
    scene.awaitWitness();
    const takeoverMs = expectedTakeoverMs(timeoutMs, { profile: 'vm', values: {} });
    expect(takeoverMs).toBeCloseTo(328_000, -2);
    expect(reach(scene, 'node-2', 'ready', 3000).witness?.nodes).toMatchObject(Array(2).fill({ takeoverMs }));
    scene.kill('node-1');
    const after = (ms: number) => {
      scene.runFor(ms);
      const status = scene.core('node-2').status();
      const countdown = status.verdict.problems.find((problem) => problem.countdown)?.countdown;
      expect(JSON.stringify(status)).not.toMatch(/nyxctl recover|not allowed|is blocked/);
      return { status, leftS: (Date.parse(countdown?.endsAt ?? '') - Date.parse(status.at)) / 1000 };
    };
    const inTurn = after(50_000);
    expect(inTurn.status.witness?.reason).toContain('waiting for its turn');
    expect(inTurn.status.verdict.severity).toBe('critical');
    expect(inTurn.leftS).toBeCloseTo(71 - 50, -0.5);
    expect(after(50_000).leftS).toBeCloseTo(328 - 100, -0.5);
    expect(after(225_000).status.nodes[0]?.state).not.toBe('fenced');
    scene.runFor(10_000);
    scene.expectService('node-2');
  });

  it('does not log that a dead node responded if its watchdog expires while its fence device hangs', () => {
    const scene = Scene.started({ document: documentWith({ fencing: 'devices' }), deviceMs: 50_000 });
    scene.awaitWitness();
    scene.lose('node-1');
    scene.runFor(5000);
    const codes = reportingOf(scene.core('node-2').state).journal.map(({ code }) => code);
    expect(codes).toEqual(expect.arrayContaining(['fencing-started', 'self-fenced']));
    expect(codes).not.toContain('fencing-canceled');
  });

  it('shows no outdated takeover gap once the witness is ready', () => {
    const scene = Scene.started({ document: documentWith({ witness: { ...WITNESS, isDisarmed: true } }) });
    expect(reach(scene, 'node-2', 'disarmed', 3000).takeoverGaps).toHaveLength(1);
    scene.submit('node-1', { type: 'configure', document: documentWith({}), origin: 'test' });
    expect(reach(scene, 'node-2', 'ready').takeoverGaps).toBeNull();
    expect(reach(scene, 'node-2', 'ready', 3000).takeoverGaps).toEqual([]);
  });

  it('shows the watchdog of a peer as armed while its manager restarts', () => {
    const scene = started();
    scene.restartManager('node-1', 10_000);
    expect(reach(scene, 'node-2', 'alone').witness?.nodes[0]?.watchdog?.armed).toBe(true);
  });

  it('does not show the watchdog of a lost peer as armed if its promise was ending', () => {
    const scene = started();
    const changed = documentWith({ witness: { ...WITNESS, watchdogMs: 6000 } });
    scene.ask('node-1', { type: 'configure', document: changed, origin: 'test' });
    scene.runUntil(() => scene.core('node-2').status().witness?.nodes[0]?.takeoverMs === null);
    scene.kill('node-1');
    expect(reach(scene, 'node-2', 'alone').witness?.nodes[0]?.watchdog?.armed).toBe(false);
  });

  it('survives a power cut as soon as it reports ready after a join', () => {
    const scene = started();
    scene.lose('node-2');
    scene.boot('node-2');
    scene.runUntil(() => scene.core('node-1').status().witness?.state === 'ready');
    scene.kill('node-1');
    scene.runFor(20_000);
    scene.expectService('node-2');
  });

  it('asks for an operator if the lost node could not arm its watchdog', () => {
    const scene = new Scene({ document: documentWith({}) });
    scene.host('node-1').watchdog.isMissing = true;
    scene.boot();
    expect(reach(scene, 'node-2', 'degraded', 4000)).toMatchObject({
      verdict: { problems: [{ code: 'NYX_CLUSTER_WATCHDOG_NOT_ARMED' }] },
      takeoverGaps: [{ node: 'node-1' }],
    });
    scene.kill('node-1');
    const { nodes, verdict } = reach(scene, 'node-2', 'alone', 15_000);
    expect(nodes[0]?.pending).toMatch(/^failover is blocked/);
    expect(verdict.problems[0]?.nextStep?.text).toMatch(/nyxctl recover$/);
  });

  it('says that an idle peer is spared, and warns the loser that its peer has continued', () => {
    const scene = started({ fencing: 'devices', witness: { ...WITNESS, watchdogMs: null } });
    expect(reach(scene, 'node-2', 'ready').fencing.delay.origin).not.toContain('first');
    scene.cut('node-1');
    expect(reach(scene, 'node-1', 'alone', 5000).nodes[1]?.pending).toContain('node-2 is not fenced');
    expect(reach(scene, 'node-2', 'blocked').quorum.quorate).toBe(false);
    expect(scene.core('node-2').recovery().blockedBy).toContain('node-1 has continued alone and may have newer data');
    expect(scene.fenced).toEqual([]);
  });

  it.each([
    ['is cut off', (scene: Scene) => scene.cut('node-2')],
    [
      'boots alone',
      (scene: Scene) => {
        scene.lose('node-2');
        scene.kill('node-1');
        scene.boot('node-2');
      },
    ],
  ])('does not offer recover to a node that %s after its peer has won', (_name, separate) => {
    const scene = started();
    separate(scene);
    const status = reach(scene, 'node-2', 'blocked', 5000);
    expect(status.verdict.problems[0]?.nextStep?.text).toContain('Check the services on node-1');
    const { refusal } = scene.ask('node-2', { type: 'configure', document: documentWith({}), origin: 'test' });
    const remedy = refusal && (refusal.remedy ?? ERROR_CATALOGUE[refusal.code].remedy);
    expect(remedy).toContain('nyxctl status');
    expect(JSON.stringify(status)).not.toMatch(/nyxctl recover|"recover"/);
    expect(scene.core('node-2').recovery().risk).toContain('node-1 has continued alone and is probably running');
  });

  it('offers recover to a node without a win whose peer is off, and then says to keep the peer off', () => {
    const scene = started({ fencing: 'devices' });
    scene.cluster.witness.fail('down');
    scene.submit('node-2', { type: 'fence', node: 'node-1', confirm: 'node-1' });
    expect(reach(scene, 'node-2', 'blocked').nodes[0]?.state).toBe('fenced');
    expect(codedProblems(reach(scene, 'node-2', 'blocked', 2000))[0]?.remedy).toMatch(
      /repair the witness.*nyxctl recover/,
    );
    expect(scene.ask('node-2', { type: 'recover', confirm: ['node-1'] }).refusal).toBeUndefined();
    expect(codedProblems(reach(scene, 'node-2', 'alone', 5000))[0]?.remedy).toContain('Keep node-1 off');
    scene.expectService('node-2');
    scene.cluster.witness.repair();
    expect(codedProblems(reach(scene, 'node-2', 'alone', 5000))).toEqual([]);
    expect(JSON.stringify(reach(scene, 'node-2', 'alone'))).not.toContain('is off or has stopped its services');
  });

  it('tells a node that boots alone that its disk is outdated', () => {
    const scene = started();
    scene.lose('node-1');
    scene.kill('node-2');
    scene.boot('node-1');
    expect(codedProblems(reach(scene, 'node-1', 'blocked'))).toMatchObject([
      { message: expect.stringContaining('node-2 has continued alone') },
    ]);
  });

  it('warns while the witness is disarmed, and omits a removed one', () => {
    const scene = started({ fencing: 'devices' });
    const configure = (text: string) => scene.ask('node-1', { type: 'configure', document: text, origin: 'test' });
    configure(documentWith({ fencing: 'devices', witness: { ...WITNESS, isDisarmed: true } }));
    expect(reach(scene, 'node-1', 'disarmed', 3000)).toMatchObject({
      witness: { arbiter: 'casting-vote', castingVote: 'node-1' },
      verdict: {
        problems: expect.arrayContaining([expect.objectContaining({ code: 'NYX_CLUSTER_WITNESS_DISARMED' })]),
      },
      takeoverGaps: [{ node: 'node-1' }],
    });
    configure(document());
    expect(reach(scene, 'node-1', undefined, 3000).takeoverGaps).toEqual([]);
  });

  it('says that the death of the active node needs an operator if only that node has lost the witness', () => {
    const scene = started();
    scene.cluster.witness.fail('cut', 'node-1');
    expect(codedProblems(reach(scene, 'node-2', 'degraded', 5000))[0]?.message).toMatch(
      /^node-1 cannot use the witness.* If node-1 fails, its peer needs an operator/,
    );
  });

  it('warns if a full disk keeps the terms from changing', () => {
    const scene = started();
    scene.host('node-2').disk.condition = 'full';
    scene.cluster.witness.fail('down');
    scene.runFor(20_000);
    expect(scene.warnings('node-1')).toContain('NYX_CLUSTER_WITNESS_STUCK');
  });
});

describe('alerts with a witness', () => {
  it.each([
    ['devices', 'fencing'],
    ['none', 'casting-vote'],
  ] as const)('report its loss and return once, with fencing: %s', (fencing, arbiter) => {
    const scene = started({ fencing });
    scene.cluster.witness.fail('down');
    expect(reach(scene, 'node-1', 'degraded', ALERT_MS)).toMatchObject({
      witness: { arbiter },
      verdict: { problems: [{ code: 'NYX_CLUSTER_WITNESS_UNUSABLE' }] },
    });
    expect(scene.alerts[0]).toContain('node-1 and node-2 cannot use the witness');
    expect(scene.alerts).toHaveLength(1);
    scene.cluster.witness.repair();
    scene.runFor(ALERT_MS);
    expect(scene.alerts.at(-1)).toMatch(/^Resolved: .*witness/);
    expect(scene.alerts).toHaveLength(2);
  });

  it('ignore a join and a short outage of the witness', () => {
    const scene = started();
    scene.restartManager('node-2');
    scene.runFor(20_000);
    scene.cluster.witness.fail('down');
    scene.runFor(20_000);
    scene.cluster.witness.repair();
    scene.runFor(ALERT_MS);
    expect(scene.alerts).toEqual([]);
  });

  it('do not claim that a service is down when the winner may run it', () => {
    const scene = started();
    scene.cluster.witness.fail('cut', 'node-1');
    scene.cut('node-1');
    reach(scene, 'node-1', 'blocked', ALERT_MS);
    scene.expectService('node-2');
    expect(scene.alerts.join()).not.toMatch(/service is down|nyxctl recover/);
  });
});

describe('what-if with a witness', () => {
  function ask(scene: Scene, ...assumptions: string[]) {
    const core = scene.core('node-1');
    const question = whatIfQuestion(core, assumptions);
    const cluster = statePredictor(core.dryRunBasis(), scene.cluster.environment);
    return question.complete(whatIf(cluster, question.assumptions));
  }

  const setups: Readonly<Record<string, Partial<DocumentTerms>>> = {
    watchdogs: {},
    devices: { fencing: 'devices', witness: { ...WITNESS, watchdogMs: null } },
  };
  const cases = Object.keys(setups).flatMap((setup) =>
    ['node-1', 'node-2'].flatMap((node) => ['never', 'earlier', 'together'].map((when) => ({ setup, node, when }))),
  );

  it.each(cases)('predicts the loss of $node with $setup, if the witness fails $when', ({ setup, node, when }) => {
    const scene = started(setups[setup]);
    if (when !== 'never') scene.cluster.witness.fail('down');
    if (when === 'earlier') scene.runFor(15_000);
    const answer = ask(scene, `node ${node} lost`, ...(when === 'together' ? ['witness down'] : []));
    scene.kill(node);
    scene.runFor(20_000);
    expect(
      answer.differences.every(({ runsAfter }) => runsAfter),
      answer.witness ?? '',
    ).toBe(scene.placeOf('web') !== null);
    expect(answer.placements.find(({ resource }) => resource === 'web')?.after[0]?.node ?? null).toBe(
      scene.placeOf('web'),
    );
  });

  it('names the fallback, plans no fencing of an idle node, and refuses to assume a witness that does not exist', () => {
    const scene = started();
    expect(ask(scene, 'witness down')).toMatchObject({
      assumed: ['the witness is down'],
      witness: expect.stringContaining('only node-1 can continue'),
    });
    expect(ask(scene, 'node node-2 lost').changes).toEqual([]);
    scene.kill('node-2');
    scene.runUntil(() => scene.core('node-1').status().witness?.state === 'alone');
    expect(ask(scene, 'node node-2 lost').changes).toEqual([]);
    expect(() => ask(Scene.started(), 'witness down')).toThrow('the cluster has no witness');
  });
});
