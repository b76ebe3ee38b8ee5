/** Tests that a configuration change is applied on all members or on none. */
import { applyEntryChange } from '@nyx/config/editing';
import { documentRevisions, reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { DATA } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { codedProblems, Scene } from './scene.ts';

describe('the configuration', () => {
  const changed = document('defaults: { stickiness: 7 }\n');
  const configure = { type: 'configure', document: changed, origin: 'new.yaml' } as const;

  it('changes on every member, and survives a cluster-wide power loss', () => {
    const cluster = Scene.started();
    expect(cluster.ask('node-2', configure).acceptance?.version).toBe(2);
    cluster.settle();
    cluster.kill('node-1');
    cluster.kill('node-2');
    cluster.runFor(2000);
    cluster.boot('node-1');
    cluster.boot('node-2');
    cluster.settle();
    for (const name of ['node-1', 'node-2']) {
      expect(cluster.core(name).configurationDocument()).toMatchObject({ version: 2, document: changed });
      // The node has not tried to update its file yet.
      expect(cluster.warnings(name)).toEqual([]);
    }
  });

  it('changes the ports of the ring only if it names them', () => {
    const cluster = Scene.started();
    const refusalOf = (line: string) => cluster.ask('node-1', { ...configure, document: document(line) }).refusal?.code;
    expect(refusalOf('ring-port: 5600\n')).toBeUndefined();
    expect(refusalOf('')).toBe('NYX_CLUSTER_RING_PORT_OMITTED');
    expect(refusalOf('ring-port: 290\n')).toBeUndefined();
    expect(refusalOf('')).toBeUndefined();
  });

  it('is refused if it gives an existing node a new ID', () => {
    const cluster = Scene.started();
    const { refusal } = cluster.ask('node-1', { ...configure, document: changed.replace('id: 2', 'id: 7') });
    expect(refusal).toMatchObject({ code: 'NYX_CLUSTER_NODE_ID_CHANGED', message: expect.stringContaining('node-2') });
  });

  it('is reported as differing from a file that its node did not update', () => {
    const cluster = Scene.started();
    const previous = cluster.core('node-1').state.committed.documentDigest;
    cluster.ask('node-2', configure);
    cluster.settle();
    const differing = (): readonly string[] =>
      codedProblems(cluster.core('node-2').status())
        .flatMap(({ code, message }) => (code === 'NYX_CLUSTER_FILE_DIFFERS' ? (/node-\d/.exec(message) ?? []) : []))
        .toSorted();
    expect(differing()).toEqual([]);
    cluster.writeFile('node-2', previous);
    const digest = cluster.core('node-1').state.committed.documentDigest;
    cluster.writeFile('node-1', digest);
    cluster.runFor(1000);
    expect(differing()).toEqual(['node-2']);
    cluster.writeFile('node-1', '');
    cluster.runFor(1000);
    expect(differing()).toEqual(['node-1', 'node-2']);
  });

  it.each([
    ['links', document().replaceAll('10.1.0.', '10.3.0.'), 'new links, enable maintenance mode'],
    [
      'timing',
      document('timing: fast\n'),
      'to timing, update the configuration file and restart nyxd on one node at a time',
    ],
    ['ring port', document('ring-port: 5600\n'), 'to ring-port, enable maintenance mode'],
    ['nothing', changed, 'the configuration was changed via new.yaml'],
  ])('reports which changed settings each node reads only from its own file: %s', (_, text, words) => {
    const cluster = Scene.started();
    const { acceptance } = cluster.ask('node-2', { ...configure, document: text });
    expect(acceptance?.summary).toContain(words);
  });

  it('cannot be changed while the peer is lost, until an operator confirms that the peer is off', () => {
    const cluster = Scene.started({ deviceWorks: () => false });
    cluster.kill('node-1');
    cluster.runUntil(() => cluster.core('node-2').status().nodes[0]?.state !== 'online', 5000);
    cluster.runFor(3000);
    expect(cluster.ask('node-2', configure).refusal?.code).toBe('NYX_CLUSTER_PEER_LOST');
    expect(cluster.ask('node-2', { type: 'recover', confirm: ['node-1'] }).acceptance).toBeDefined();
    expect(cluster.ask('node-2', configure).acceptance?.version).toBe(2);
    cluster.settle();
    cluster.expectService('node-2');
    cluster.boot('node-1');
    cluster.settle();
    expect(cluster.core('node-1').configurationDocument().version).toBe(2);
  });

  it('is saved and reported as diverged if it was changed on both sides of a partition', () => {
    const cluster = Scene.started({ deviceWorks: () => false, isUnjudged: true });
    cluster.cut('node-1');
    cluster.runFor(3000);
    const other = document('defaults: { stickiness: 8 }\n');
    // An operator on each node runs `recover`, wrongly confirming that the other node is powered off.
    cluster.ask('node-1', { type: 'recover', confirm: ['node-2'] });
    cluster.ask('node-2', { type: 'recover', confirm: ['node-1'] });
    cluster.ask('node-1', configure);
    cluster.ask('node-2', { ...configure, document: other });
    cluster.heal();
    cluster.runUntil(() => cluster.diverged.length > 0, 30_000, 'a second history');
    cluster.settle();
    const [first, second] = [cluster.core('node-1'), cluster.core('node-2')];
    expect(first.configurationDocument()).toEqual(second.configurationDocument());
    expect(cluster.warnings('node-1')).toContain('NYX_CLUSTER_DIVERGED');
    expect(reportingOf(first.state).journal.some((entry) => entry.kind === 'divergence')).toBe(true);
    expect(cluster.diverged.length).toBe(1);
    const kept = cluster.diverged[0]?.document;
    expect([changed, other]).toContain(kept);
    expect(kept).not.toBe(first.configurationDocument().document);
    cluster.ask('node-1', configure);
    expect(cluster.warnings('node-1')).not.toContain('NYX_CLUSTER_DIVERGED');
  });

  /** Cuts the power of node-1 while its disk has the change only as a proposal, and recovers node-2 without it. */
  function overruleProposal(cluster: Scene): void {
    cluster.kill('node-1');
    expect(cluster.onDisk('node-1')?.proposals).toHaveLength(1);
    cluster.boot('node-2');
    cluster.runFor(20_000);
    expect(cluster.ask('node-2', { type: 'recover', confirm: ['node-1'] }).refusal).toBeUndefined();
    cluster.boot('node-1');
    cluster.runUntil(() => cluster.core('node-2').status().nodes[0]?.state === 'online');
    cluster.settle();
    expect(cluster.core('node-1').configurationDocument().version).toBe(1);
  }

  it('is saved as diverged if a recovery discards a change that was acknowledged just before a power cut', () => {
    const cluster = Scene.started({ isUnjudged: true });
    cluster.lose('node-2');
    const request = cluster.submit('node-1', configure);
    while (request.answer === null) cluster.cluster.queue.runNext(Number.POSITIVE_INFINITY);
    expect(request.answer).toHaveProperty('acceptance');
    overruleProposal(cluster);
    expect(cluster.diverged).toMatchObject([{ document: changed }]);
    expect(cluster.warnings('node-2')).toContain('NYX_CLUSTER_DIVERGED');
  });

  it('is not saved as diverged if a recovery discards a change that cannot have been acknowledged', () => {
    const cluster = Scene.started();
    cluster.host('node-2').disk.hungUntilMs = cluster.nowMs + 2000;
    cluster.submit('node-1', configure);
    cluster.runFor(1000);
    cluster.kill('node-2');
    overruleProposal(cluster);
    expect(cluster.diverged).toEqual([]);
  });

  it('promises a takeover by self-fencing only after its restart, and with a usable watchdog', () => {
    const withoutDevices = document('', 3).replace(/fencing:(\n {2}.*)+/, 'fencing: {}');
    const selfFencing = `${withoutDevices}watchdog: { self-fencing: true }\n`;
    const cluster = Scene.started({ nodeCount: 3, watchdogTimeoutMs: 5000 });
    const status = () => cluster.core('node-1').status();
    expect(cluster.ask('node-1', { ...configure, document: selfFencing }).refusal).toBeUndefined();
    const pending = { code: 'NYX_CLUSTER_SETTINGS_PENDING', message: 'pending', remedy: 'Restart.', nodes: ['node-1'] };
    cluster.host('node-1').manager?.take({ type: 'problems', source: 'settings', problems: [pending] });
    cluster.runFor(5000);
    expect(status()).toMatchObject({
      services: [{ takeoverNode: null }],
      verdict: { state: 'no-redundancy', problems: [{ code: pending.code }] },
    });
    for (const host of cluster.cluster.hosts) {
      cluster.kill(host.name);
      host.document = selfFencing;
    }
    cluster.boot();
    cluster.settle();
    cluster.runUntil(() => Boolean(status().services[0]?.takeoverNode));
    const failed = { ...pending, code: 'NYX_RING_WATCHDOG_FAILED' };
    cluster.host('node-1').manager?.take({ type: 'problems', source: 'settings', problems: [failed] });
    cluster.runFor(5000);
    expect(cluster.core('node-2').status()).toMatchObject({
      services: [{ takeoverNode: null }],
      verdict: { state: 'no-redundancy', problems: [{ code: failed.code }] },
    });
  });

  it('is not changed while a member cannot write to its disk, and resources keep running', () => {
    const cluster = Scene.started();
    cluster.host('node-2').disk.condition = 'full';
    const { refusal } = cluster.ask('node-1', configure);
    expect(refusal?.code).toBe('NYX_CLUSTER_NOT_DURABLE');
    expect(refusal?.message).toContain('node-2');
    expect(refusal?.message).toContain('ENOSPC');
    cluster.expectService('node-1');
    expect(cluster.core('node-1').configurationDocument().version).toBe(1);
    cluster.host('node-2').disk.condition = 'well';
    cluster.runUntil(() => cluster.warnings('node-1').length === 0);
    expect(cluster.ask('node-1', configure).acceptance?.version).toBe(2);
  });

  it('rejects a change based on an outdated version, unless only a standby happened since', () => {
    const cluster = Scene.started();
    expect(cluster.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: true }).acceptance?.version).toBe(
      2,
    );
    expect(cluster.ask('node-1', { ...configure, base: 1 }).acceptance?.version).toBe(3);
    const other = { ...configure, document: document('defaults: { stickiness: 8 }\n') };
    expect(cluster.ask('node-2', { ...other, base: 2 }).refusal).toMatchObject({
      code: 'NYX_CLUSTER_OVERTAKEN',
      message: 'your change is based on version 2, but node-1 has since changed the configuration to version 3',
    });
    expect(cluster.ask('node-2', { ...other, base: 3 }).acceptance?.version).toBe(4);
  });

  it('accepts the same change again from a client that missed the reply', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', { ...configure, base: 1 });
    expect(cluster.ask('node-1', { ...configure, base: 1 }).acceptance).toBeDefined();
  });

  it('keeps its earlier versions, also on a node that was down during the change', () => {
    const cluster = Scene.started();
    cluster.lose('node-2');
    cluster.ask('node-1', configure);
    cluster.boot('node-2');
    cluster.settle();
    const kept = [...documentRevisions(cluster.core('node-2').state.committed)];
    expect(
      kept.map(({ documentRevision }) => [documentRevision.version, documentRevision.by, documentRevision.origin]),
    ).toEqual([
      [2, 'node-1', 'new.yaml'],
      [1, 'node-2', 'the initial configuration file'],
    ]);
    expect(kept.map((each) => each.document)).toEqual([changed, document()]);
  });

  it('is rejected with the file name if it is invalid', () => {
    const cluster = Scene.started();
    const { refusal } = cluster.ask('node-1', { ...configure, document: `${document()}nonsense: 1\n` });
    expect(refusal?.code).toBe('NYX_CONFIG_UNKNOWN_KEY');
    expect(refusal?.message).toContain('new.yaml');
  });
});

it('a committed configuration with an unsafe `requires` runs the service and shows a warning', () => {
  const scene = Scene.started({ document: document('defaults: { requires: nothing }\n') });
  scene.expectService('node-1');
  expect(scene.warnings('node-2')).toEqual(['NYX_CONFIG_UNSAFE_REQUIRES']);
});

it.each(['100', 'must'])('a ban outweighs a preference of %s, which applies again after the ban', (score) => {
  let text = document(
    `constraints: [{ locate: service, prefer: node-1, score: ${score} }]\ndefaults: { stickiness: 1 }\n`,
  );
  const scene = Scene.started({ document: text });
  for (const [verb, node] of [
    ['add', 'node-2'],
    ['remove', 'node-1'],
  ] as const) {
    text = applyEntryChange(text, { noun: 'constraint', [verb]: 'locate service avoid node-1 score must' });
    expect(scene.ask('node-1', { type: 'configure', document: text, origin: 'test' }).refusal).toBeUndefined();
    scene.settle();
    scene.expectService(node);
  }
});

it('the status warns of a DRBD user without constraints, until its commands have been run', () => {
  let text = document('', 2, { resources: [...GROUP, DATA] })
    .replace(/^constraints:\n( +-.*\n)+/m, '')
    .replace('Filesystem"', '$&, parameters: { device: /dev/drbd0 }');
  // Without the constraints, the service breaks the order that the checkers expect.
  const scene = Scene.started({ document: text, isUnjudged: true });
  const advised = () =>
    scene
      .core('node-2')
      .status()
      .verdict.problems.filter(({ code }) => code === 'NYX_CONFIG_DRBD_CONSTRAINTS')
      .flatMap(({ nextStep }) => nextStep?.text.match(/(?<=nyxctl constraint add ).*?(?= Add |$)/gm) ?? []);
  const constraints = advised();
  expect(constraints).toEqual(['colocate service with promoted data', 'order promote data then service']);
  for (const add of constraints) text = applyEntryChange(text, { noun: 'constraint', add });
  scene.ask('node-1', { type: 'configure', document: text, origin: 'test' });
  scene.settle();
  expect(advised()).toEqual([]);
});
