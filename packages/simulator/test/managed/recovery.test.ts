/**
 * Tests `nyxctl recover`, with which an operator confirms that absent nodes are off: its warnings, its rejections and
 * its effect.
 */
import { messageOf, reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { OTHER_BUILD } from '../../src/managed/checkers/other-build.ts';
import { codedProblems, Scene } from './scene.ts';

const refusalOf = (cluster: Scene, node: string, ...confirm: string[]): string | undefined =>
  cluster.ask(node, { type: 'recover', confirm }).refusal?.code;

const remedies = (cluster: Scene, node: string): string =>
  codedProblems(cluster.core(node).status())
    .map(({ remedy }) => remedy)
    .join('\n');

/** Returns a two-node cluster whose active node is dead and cannot be fenced. */
function deadWithItsDevice(): Scene {
  const cluster = Scene.started({ deviceWorks: () => false });
  cluster.kill('node-1');
  cluster.runUntil(() =>
    cluster
      .core('node-2')
      .status()
      .fencing.pending.some(({ lastError }) => lastError !== null),
  );
  return cluster;
}

/**
 * Returns a two-node cluster in which node-1 ran alone and then lost power, and only the outdated node-2 has booted
 * again.
 */
function backAlone(): Scene {
  const cluster = Scene.started();
  cluster.kill('node-2');
  cluster.runUntil(() => cluster.core('node-1').status().nodes[1]?.state === 'fenced');
  cluster.settle();
  cluster.kill('node-1');
  cluster.runFor(2000);
  cluster.boot('node-2');
  cluster.runFor(30_000);
  return cluster;
}

function threeNodes(): Scene {
  return Scene.started({ nodeCount: 3, deviceWorks: () => false });
}

it.each([
  [
    'another key',
    { cause: 'unauthenticated', hasOtherKey: true },
    /node-2 has the old key.*revoked.*cluster\.key from node-1/,
  ],
  ['other settings', {}, /same in the configuration files/],
] as const)('a waiting node that hears a peer with %s advises that repair, and no recovery', (_, rejection, advice) => {
  const cluster = backAlone();
  const core = cluster.core('node-2');
  const refusedPeers = [{ peer: 'node-1', reason: 'a reason', ...rejection }];
  const time = { nowMs: cluster.nowMs, epochMs: 1_700_000_000_000 + cluster.nowMs };
  core.step({ type: 'links', links: [], refusedPeers, conflictingPeers: [], detectionSkewMs: 250, ...time });
  const [first] = core.status().verdict.problems;
  expect(first).toMatchObject({ nextStep: { text: expect.stringMatching(advice), action: null } });
  expect(first?.nextStep?.text).not.toContain('nyxctl recover');
  expect(first?.details).toContain('nyxctl recover');
  expect(JSON.stringify(core.status().verdict)).not.toContain('NYX_CLUSTER_DATAGRAMS_REJECTED');
});

describe('a lost node that cannot be fenced', () => {
  it('has the repair of its device as the first step, and the recovery once in the whole status', () => {
    const status = deadWithItsDevice().core('node-2').status();
    expect(status.verdict.problems[0]?.nextStep?.text).toMatch(
      /^Repair the fence device.*nyxctl fence-device test power-1\b.*If failover stays blocked.*nyxctl recover$/,
    );
    const { problems, ...verdict } = status.verdict;
    // A service and the list of steps repeat the text of the problem's step.
    const shown = [
      verdict,
      status.nodes,
      status.resources,
      problems.map((each) => ({ ...each, nextStep: each.nextStep?.text })),
    ];
    expect(JSON.stringify(shown).match(/nyxctl recover/g)).toHaveLength(1);
  });

  it('is failed over once an operator confirms that it is off, and the status explains how', () => {
    const cluster = deadWithItsDevice();
    expect(remedies(cluster, 'node-2')).toMatch(/make sure that node-1 is powered off.*run: nyxctl recover/);
    const { absent, blockedBy, lastRan, risk, needsRoot } = cluster.core('node-2').recovery();
    expect(needsRoot).toBe(false);
    expect(blockedBy).toMatch(/^node-2 is waiting for node-1; failover is blocked: node-1 could not be fenced \(/);
    expect(absent).toMatchObject([
      {
        name: 'node-1',
        how: expect.stringContaining('stopped responding'),
        answers: null,
        mayRun: ['disk', 'address', 'web'],
      },
    ]);
    expect(absent[0]?.addresses).toEqual(['10.1.0.1']);
    expect(lastRan).toContainEqual({ resource: 'web', node: 'node-1' });
    expect(risk).toContain('service will run on two nodes at once');
    expect(cluster.placeOf('web')).toBeNull();
    expect(refusalOf(cluster, 'node-2', 'node-1')).toBeUndefined();
    cluster.settle();
    cluster.expectService('node-2');
    expect(cluster.core('node-2').recovery()).toMatchObject({ blockedBy: null, absent: [], risk: null });
    cluster.boot('node-1');
    cluster.settle();
    cluster.expectService('node-2');
  });

  it.each([
    ['an authenticated', {}, true],
    ['a forged', { cause: 'unauthenticated' }, false],
    ['a replayed', { cause: 'duplicate-node' }, false],
  ] as const)('counts as responding only if that is certain, after %s datagram', (_, cause, isCertain) => {
    const cluster = deadWithItsDevice();
    const core = cluster.core('node-2');
    const refusedPeers = [{ peer: 'node-1', reason: 'a reason', ...cause }];
    const time = { nowMs: cluster.nowMs, epochMs: 1_700_000_000_000 + cluster.nowMs };
    core.step({ type: 'links', links: [], refusedPeers, conflictingPeers: [], detectionSkewMs: 250, ...time });
    const { absent, risk } = core.recovery();
    expect(absent[0]?.answers !== null).toBe(isCertain);
    expect(risk?.includes('Unless they are forged, node-1 was running')).toBe(!isCertain);
    expect(codedProblems(core.status()).some(({ remedy }) => remedy?.includes('restart nyxd'))).toBe(isCertain);
  });

  it('must be the only node named in the confirmation', () => {
    const cluster = deadWithItsDevice();
    expect(refusalOf(cluster, 'node-2')).toBe('NYX_CLUSTER_CONFIRMATION');
    expect(refusalOf(cluster, 'node-2', 'node-1', 'node-2')).toBe('NYX_CLUSTER_PEER_ANSWERS');
    expect(refusalOf(cluster, 'node-2', 'node-1', 'node-3')).toBe('NYX_CLUSTER_UNKNOWN_NODE');
    expect(cluster.placeOf('web')).toBeNull();
  });
});

describe('a majority partition', () => {
  it('accepts a confirmation for one of two lost nodes and keeps trying to fence the other', () => {
    const cluster = Scene.started({ nodeCount: 5, deviceWorks: () => false });
    cluster.kill('node-1');
    cluster.kill('node-2');
    cluster.runUntil(() => cluster.core('node-3').recovery().absent.length === 2);
    expect(refusalOf(cluster, 'node-3', 'node-2')).toBeUndefined();
    cluster.runFor(10_000);
    expect(cluster.core('node-4').recovery().absent).toMatchObject([{ name: 'node-1' }]);
    expect(cluster.placeOf('web')).toBeNull();
  });
});

describe('one of two nodes that boots alone', () => {
  it('reports which node it is waiting for, how to proceed without it, and the risk', () => {
    const cluster = backAlone();
    const warnings = codedProblems(cluster.core('node-2').status());
    const { blockedBy, absent, disks, risk } = cluster.core('node-2').recovery();
    expect(warnings).toContainEqual({
      code: 'NYX_CLUSTER_WAITING_FOR_PEERS',
      message: expect.stringContaining(`${blockedBy}`),
      remedy: expect.stringContaining(
        `Start or reconnect node-1. If you have verified that node-1 is powered off, run: nyxctl recover. ${risk}`,
      ),
    });
    expect(blockedBy).toContain('node-1 may have run the cluster alone');
    expect(risk).toContain('any configuration changes made there will be overridden');
    expect(absent).toMatchObject([
      { name: 'node-1', how: 'node-1 was online when node-2 last saved the cluster state' },
    ]);
    expect(disks).toMatchObject([{ node: 'node-2', version: 1, decidedWith: ['node-1', 'node-2'] }]);
    expect(disks[0]?.lastEventAt).toMatch(/^\d{4}-/);
  });

  it('proceeds only after an operator confirms the correct node', () => {
    const cluster = backAlone();
    expect(refusalOf(cluster, 'node-2')).toBe('NYX_CLUSTER_CONFIRMATION');
    expect(refusalOf(cluster, 'node-2', 'node-3')).toBe('NYX_CLUSTER_UNKNOWN_NODE');
    expect(cluster.placeOf('web')).toBeNull();
    expect(refusalOf(cluster, 'node-2', 'node-1')).toBeUndefined();
    cluster.settle();
    cluster.expectService('node-2');
  });
});

describe('a minority partition', () => {
  it('takes over only after an operator confirms that all other nodes are off', () => {
    const cluster = threeNodes();
    cluster.kill('node-1');
    cluster.kill('node-2');
    cluster.runUntil(() => cluster.core('node-3').recovery().absent.length === 2);
    expect(cluster.core('node-3').recovery().blockedBy).toContain('of 3 nodes, only node-3 is online');
    expect(remedies(cluster, 'node-3')).toContain(
      'If you have verified that node-1 and node-2 are powered off, run: nyxctl recover.',
    );
    expect(refusalOf(cluster, 'node-3', 'node-1')).toBe('NYX_CLUSTER_CONFIRMATION');
    expect(refusalOf(cluster, 'node-3', 'node-1', 'node-2')).toBeUndefined();
    cluster.settle();
    cluster.expectService('node-3');
    expect(cluster.core('node-3').status()).toMatchObject({ quorum: { quorate: true } });
  });

  it('can be recovered in the same way after a reboot', () => {
    const cluster = threeNodes();
    cluster.kill('node-1', 'node-2', 'node-3');
    cluster.runFor(2000);
    cluster.boot('node-3');
    cluster.runFor(30_000);
    expect(refusalOf(cluster, 'node-3', 'node-1')).toBe('NYX_CLUSTER_CONFIRMATION');
    expect(refusalOf(cluster, 'node-3', 'node-1', 'node-2')).toBeUndefined();
    cluster.settle();
    cluster.expectService('node-3');
  });
});

describe.each([
  ['the same history', []],
  ['a later majority', ['node-1']],
])('a node that knows %s and joins a recovered minority', (_, lostFirst) => {
  function afterReturn(featureLevel?: number) {
    const cluster = new Scene({ nodeCount: 5 });
    if (featureLevel) cluster.host('node-2').release = (environment) => ({ ...environment, featureLevel });
    cluster.boot();
    cluster.settle();
    for (const name of lostFirst) cluster.lose(name);
    cluster.kill('node-1', 'node-2', 'node-3', 'node-4', 'node-5');
    cluster.runFor(2000);
    cluster.boot('node-1');
    cluster.runFor(30_000);
    expect(refusalOf(cluster, 'node-1', 'node-2', 'node-3', 'node-4', 'node-5')).toBeUndefined();
    cluster.settle();
    const before = cluster.log.length;
    cluster.boot('node-2');
    cluster.runFor(60_000);
    return { cluster, stops: cluster.log.slice(before).filter((line) => line.includes('stop')) };
  }

  it.skipIf(OTHER_BUILD)('stops nothing, and can take the service', () => {
    const { cluster, stops } = afterReturn();
    expect(stops).toEqual([]);
    expect(cluster.core('node-2').status()).toMatchObject({ quorum: { quorate: true } });
    expect(
      cluster.ask('node-2', { type: 'standby', nodes: ['node-1'], stopServices: true }).refusal?.code,
    ).toBeUndefined();
    // The later majority's state lacks the confirmation, so the absent nodes are fenced first.
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 600_000);
    cluster.expectService('node-2');
  });

  it('stops nothing at feature level 1 either, but changes need another confirmation', () => {
    const { cluster, stops } = afterReturn(1);
    expect(stops).toEqual([]);
    cluster.expectService('node-1');
    expect(cluster.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: true }).refusal?.code).toBe(
      'NYX_CLUSTER_NOT_QUORATE',
    );
  });

  // At feature level 1 the two never become primary together, so the recovered node continues.
  it.skipIf(OTHER_BUILD)('ends the recovery if the two are partitioned', () => {
    const { cluster } = afterReturn();
    cluster.cut('node-2');
    cluster.runFor(30_000);
    expect(['node-1', 'node-2'].map((name) => cluster.core(name).quorate)).toEqual([false, false]);
  });
});

describe('a lone survivor', () => {
  it('resumes after a manager restart and after a reboot, because its disk records it as the last member', () => {
    const cluster = Scene.started();
    cluster.lose('node-2');
    cluster.restartManager('node-1');
    cluster.settle();
    cluster.expectService('node-1');
    cluster.kill('node-1');
    cluster.runFor(2000);
    cluster.boot('node-1');
    cluster.settle();
    cluster.expectService('node-1');
  });

  it('that was not the last member waits for its peer, or for an operator to confirm that the peer is off', () => {
    const cluster = Scene.started();
    cluster.lose('node-2');
    cluster.kill('node-1');
    cluster.runFor(2000);
    cluster.boot('node-2');
    cluster.runFor(120_000);
    expect(cluster.core('node-2').status().manager).toMatchObject({ state: 'joining' });
    expect(cluster.core('node-2').status().manager.reason).toContain('node-1 may have run the cluster alone');
    expect(cluster.placeOf('disk')).toBeNull();
    expect(cluster.ask('node-2', { type: 'recover', confirm: ['node-1'] }).acceptance).toBeDefined();
    cluster.settle();
    cluster.expectService('node-2');
  });
});

describe('the survivor of two nodes, after its reboot', () => {
  it('reports that it is not a member while it waits, then logs the reboot as the cause of its join', () => {
    const cluster = Scene.started();
    cluster.kill('node-1');
    cluster.runFor(30_000);
    cluster.kill('node-2');
    cluster.runFor(2000);
    cluster.boot('node-2');
    cluster.runFor(1500);
    const { delay, devices } = cluster.core('node-2').status().fencing;
    expect(devices.map(({ state }) => state)).toEqual(['unknown', 'unknown']);
    expect(delay.origin).toBe('this node is not an active cluster member');
    cluster.runFor(60_000);
    cluster.expectService('node-2');
    const { journal } = reportingOf(cluster.core('node-2').state);
    const joined = journal.findLast(({ kind }) => kind === 'node-joined');
    expect(journal.filter(({ seq }) => seq === joined?.cause).map(messageOf)[0]).toBe(
      'the cluster is starting again after a reboot of node-2; all other nodes are powered off',
    );
  });
});
