/** Tests that a configuration change is applied on all members or on none. */
import { editions } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

describe('the configuration', () => {
  const changed = document('defaults: { stickiness: 7 }\n');
  const configure = { type: 'configure', document: changed, origin: 'new.yaml' } as const;

  it('is changed on every member, survives a power cut of all, and names a file that differs', () => {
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
      expect(cluster.warnings(name)).toContain('NYX_CLUSTER_FILE_DIFFERS');
    }
  });

  it('differs from a file until that is written, also for members that come later', () => {
    const cluster = Scene.started();
    cluster.ask('node-2', configure);
    cluster.settle();
    const differing = (): readonly string[] =>
      cluster
        .core('node-2')
        .status()
        .warnings.flatMap(({ code, message }) =>
          code === 'NYX_CLUSTER_FILE_DIFFERS' ? (/node-\d/.exec(message) ?? []) : [],
        )
        .toSorted();
    expect(differing()).toEqual(['node-1', 'node-2']);
    const digest = cluster.core('node-1').state.documentDigest;
    cluster.writeFile('node-1', digest);
    cluster.runFor(1000);
    expect(differing()).toEqual(['node-2']);
    cluster.restartManager('node-2', 1000);
    cluster.settle();
    expect(differing()).toEqual(['node-2']);
    cluster.writeFile('node-1', '');
    cluster.runFor(1000);
    expect(differing()).toEqual(['node-1', 'node-2']);
  });

  it.each([
    ['links', document().replaceAll('10.1.0.', '10.3.0.'), 'nyxctl reload'],
    ['timing', document('timing: fast\n'), 'timing of it: once each node has it in its own file too and was restarted'],
    ['nothing', changed, 'the configuration was changed by new.yaml'],
  ])('says what of it each node takes from its own file alone: %s', (_, text, words) => {
    const cluster = Scene.started();
    const { acceptance } = cluster.ask('node-2', { ...configure, document: text });
    expect(acceptance?.summary).toContain(words);
  });

  it('is not changed while the absent peer may be changing it too, unless a person says that it is off', () => {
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

  it('that was changed on both sides of a cut is kept and reported, not discarded in silence', () => {
    const cluster = Scene.started({ deviceWorks: () => false, isUnjudged: true });
    cluster.cut('node-1');
    cluster.runFor(3000);
    const other = document('defaults: { stickiness: 8 }\n');
    // Both operators wrongly confirm that the other node is off.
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
    expect(first.state.journal.some((entry) => entry.kind === 'divergence')).toBe(true);
    expect(cluster.diverged.length).toBe(1);
    const kept = cluster.diverged[0]?.document;
    expect([changed, other]).toContain(kept);
    expect(kept).not.toBe(first.configurationDocument().document);
    cluster.ask('node-1', configure);
    expect(cluster.warnings('node-1')).not.toContain('NYX_CLUSTER_DIVERGED');
  });

  it('is not changed while a member cannot write, and what runs is not disturbed', () => {
    const cluster = Scene.started();
    cluster.host('node-2').disk.condition = 'full';
    const { refusal } = cluster.ask('node-1', configure);
    expect(refusal?.code).toBe('NYX_CLUSTER_NOT_DURABLE');
    expect(refusal?.message).toContain('node-2');
    expect(refusal?.message).toContain('ENOSPC');
    cluster.expectService('node-1');
    expect(cluster.core('node-1').configurationDocument().version).toBe(1);
    cluster.host('node-2').disk.condition = 'well';
    expect(cluster.ask('node-1', configure).acceptance?.version).toBe(2);
  });

  it('that was made from an earlier one is refused where somebody else has changed it since, and not for a standby', () => {
    const cluster = Scene.started();
    expect(cluster.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: true }).acceptance?.version).toBe(
      2,
    );
    expect(cluster.ask('node-1', { ...configure, base: 1 }).acceptance?.version).toBe(3);
    const other = { ...configure, document: document('defaults: { stickiness: 8 }\n') };
    expect(cluster.ask('node-2', { ...other, base: 2 }).refusal).toMatchObject({
      code: 'NYX_CLUSTER_OVERTAKEN',
      message:
        'the document was made from version 2, and node-1 has changed the configuration since: version 3 is in force',
    });
    expect(cluster.ask('node-2', { ...other, base: 3 }).acceptance?.version).toBe(4);
  });

  it('can be asked for again by whoever has missed the answer', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', { ...configure, base: 1 });
    expect(cluster.ask('node-1', { ...configure, base: 1 }).acceptance).toBeDefined();
  });

  it('is kept when another takes its place, also by a node that was away', () => {
    const cluster = Scene.started();
    cluster.lose('node-2');
    cluster.ask('node-1', configure);
    cluster.boot('node-2');
    cluster.settle();
    const kept = [...editions(cluster.core('node-2').state)];
    expect(kept.map(({ edition }) => [edition.version, edition.by, edition.origin])).toEqual([
      [2, 'node-1', 'new.yaml'],
      [1, 'node-2', 'the founding file'],
    ]);
    expect(kept.map((each) => each.document)).toEqual([changed, document()]);
  });

  it('with a mistake is refused with its place', () => {
    const cluster = Scene.started();
    const { refusal } = cluster.ask('node-1', { ...configure, document: `${document()}nonsense: 1\n` });
    expect(refusal?.code).toBe('NYX_CONFIG_UNKNOWN_KEY');
    expect(refusal?.message).toContain('new.yaml');
  });
});
