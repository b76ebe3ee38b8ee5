/** Tests cluster bootstrap and the conditions that prevent it. */
import { messageOf, reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

describe('cluster bootstrap', () => {
  it('is refused if the configuration files differ, and names both nodes', () => {
    const cluster = new Scene({ documents: { 'node-2': document('defaults: { stickiness: 7 }\n') } });
    cluster.boot();
    cluster.runFor(5000);
    for (const name of ['node-1', 'node-2']) {
      const status = cluster.core(name).status();
      expect(status.manager.state).toBe('refused');
      expect(status.manager.reason).toContain('on node-1');
      expect(status.manager.reason).toContain('on node-2');
      expect(status.configuration.version).toBe(0);
      expect(status.verdict.problems.map(({ code }) => code)).toEqual(['NYX_CLUSTER_FILES_DISAGREE']);
    }
  });

  it('waits for all nodes and reports which are missing', () => {
    const cluster = new Scene();
    cluster.boot('node-2');
    cluster.runFor(5000);
    const { manager } = cluster.core('node-2').status();
    expect(manager.state).toBe('joining');
    expect(manager.reason).toContain('node-1');
    expect(cluster.log).toEqual([]);
  });

  it('refuses to merge two separately created clusters and says why', () => {
    const first = Scene.started();
    const other = Scene.started({ document: document('defaults: { stickiness: 7 }\n') });
    first.lose('node-2');
    first.host('node-2').disk.replaceBy(other.host('node-2').disk);
    first.boot('node-2');
    first.runFor(5000);
    const { manager } = first.core('node-2').status();
    expect(manager.state).toBe('refused');
    expect(first.warnings('node-2')).toContain('NYX_CLUSTER_CREATED_SEPARATELY');
    first.expectService('node-1');
  });
});

describe('a newly created two-node cluster', () => {
  it('has configuration version 1 and the same DC on both nodes', () => {
    const cluster = Scene.started();
    for (const name of ['node-1', 'node-2']) {
      const status = cluster.core(name).status();
      expect(status.configuration.version).toBe(1);
      expect(status.dc).toMatch(/^node-/);
      expect(status.dc).toBe(cluster.core('node-1').status().dc);
    }
    expect(cluster.core('node-1').state.committed.version?.digest).toBe(
      cluster.core('node-2').state.committed.version?.digest,
    );
  });

  it('probes each resource on every node before starting it, and starts the group in order on one node', () => {
    const cluster = Scene.started();
    cluster.expectService('node-1');
    const journal = reportingOf(cluster.core('node-2').state).journal;
    for (const resource of GROUP) {
      const mine = journal.filter((entry) => entry.resource === resource);
      const firstStart = mine.findIndex(
        (entry) => entry.kind === 'operation-started' && entry.data.operation === 'start',
      );
      const probes = mine.filter(
        (entry) => messageOf(entry).startsWith('probe') && entry.kind === 'operation-finished',
      );
      expect(probes.map((entry) => entry.node).sort()).toEqual(['node-1', 'node-2']);
      for (const probe of probes) expect(mine.indexOf(probe)).toBeLessThan(firstStart);
    }
    expect(cluster.log).toEqual(GROUP.map((resource) => `start ${resource} node-1`));
  });
});
