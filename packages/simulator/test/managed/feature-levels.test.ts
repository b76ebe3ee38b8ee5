/** Tests clusters whose nodes run releases with different feature levels. */
import { describe, expect, it } from 'vitest';
import { releaseOf } from '../../src/managed/scenario/mixed-releases.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const NEW_VALUE = 77;
const configure = (nodeCount = 2) =>
  ({
    type: 'configure',
    document: document(`defaults: { stickiness: ${NEW_VALUE} }\n`, nodeCount),
    origin: 'new.yaml',
  }) as const;

function install(cluster: Scene, name: string, release: 'current' | 'next'): void {
  cluster.host(name).release = releaseOf(release, ({ defaults }) => defaults.stickiness === NEW_VALUE);
  cluster.restartManager(name);
}

function startedWith(...releases: readonly ('current' | 'next')[]): Scene {
  const cluster = new Scene({ nodeCount: releases.length });
  for (const [index, release] of releases.entries()) install(cluster, `node-${index + 1}`, release);
  cluster.boot();
  cluster.settle();
  return cluster;
}

describe('a configuration that needs the next feature level', () => {
  it('is refused while a member is older, names that member, and is accepted after its upgrade', () => {
    const cluster = startedWith('next', 'current');
    expect(cluster.ask('node-1', configure()).refusal).toMatchObject({
      code: 'NYX_CLUSTER_OLDER_MEMBER',
      message: expect.stringContaining('on node-2'),
    });
    expect(cluster.ask('node-2', { type: 'standby', nodes: ['node-2'], stopServices: true }).acceptance?.version).toBe(
      2,
    );
    install(cluster, 'node-2', 'next');
    cluster.settle();
    expect(cluster.ask('node-1', configure()).acceptance?.version).toBe(3);
  });

  it('is refused while an older node is offline, but not while an upgraded node is', () => {
    const cluster = startedWith('next', 'next', 'current');
    cluster.lose('node-3');
    expect(cluster.ask('node-1', configure(3)).refusal?.message).toContain('on node-3');
    install(cluster, 'node-3', 'next');
    cluster.boot('node-3');
    cluster.settle();
    cluster.lose('node-3');
    expect(cluster.ask('node-1', configure(3)).refusal).toBeUndefined();
  });

  it('keeps out a node that returns with an older release', () => {
    const cluster = startedWith('next', 'next');
    cluster.lose('node-2');
    cluster.ask('node-1', configure());
    install(cluster, 'node-2', 'current');
    cluster.boot('node-2');
    cluster.runUntil(() => cluster.warnings('node-1').includes('NYX_CLUSTER_OLDER_MEMBER'));
    cluster.runUntil(() => cluster.core('node-2').status().manager.state === 'refused');
    cluster.expectService('node-1');
  });
});
