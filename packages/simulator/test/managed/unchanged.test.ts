/** Tests when the cluster may answer that a command changes nothing. */
import type { ClusterCommand } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const STANDBY: ClusterCommand = { type: 'standby', nodes: ['node-1'], stopServices: false };
const UNSTANDBY: ClusterCommand = { type: 'unstandby', nodes: ['node-1'] };
const move = (node: string): ClusterCommand => ({ type: 'move', resource: 'web', node });
const isUnchanged = (cluster: Scene, command: ClusterCommand): boolean => {
  const { acceptance, refusal } = cluster.ask('node-1', command);
  expect(refusal).toBeUndefined();
  return acceptance?.isUnchanged === true;
};

describe('a command whose state already holds', () => {
  it.each([2, 3])('is never accepted by a partitioned node out of %i, whether or not it has noticed', (nodeCount) => {
    const cluster = Scene.started({ nodeCount, deviceWorks: () => false });
    expect(isUnchanged(cluster, UNSTANDBY)).toBe(true);
    cluster.cut('node-1');
    expect(cluster.ask('node-1', UNSTANDBY).acceptance).toBeUndefined();
    expect(cluster.ask('node-1', UNSTANDBY).acceptance).toBeUndefined();
  });

  it('does not report the end of a standby for a node that was not in standby', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', STANDBY);
    cluster.settle();
    const { acceptance } = cluster.ask('node-1', { type: 'unstandby', nodes: 'all' });
    expect(acceptance?.summary).toBe('node-1 is no longer in standby');
  });

  it('still undoes a change that is pending', () => {
    const cluster = Scene.started();
    cluster.submit('node-1', STANDBY);
    expect(isUnchanged(cluster, UNSTANDBY)).toBe(false);
    cluster.settle();
    expect(cluster.core('node-2').status().nodes[0]?.standby).toBe(false);
  });

  it('waits for a move in progress, and does not accept the node that the resource is leaving', () => {
    const cluster = Scene.started({ agent: () => ({ durationMs: 2000 }) });
    expect(isUnchanged(cluster, move('node-2'))).toBe(false);
    expect(cluster.ask('node-1', move('node-1')).acceptance?.isUnchanged).toBeUndefined();
    const { acceptance } = cluster.ask('node-1', move('node-2'));
    const isSettled = () => cluster.core('node-1').outcomeOf(acceptance?.seq ?? 0, true).settled;
    expect([acceptance?.isUnchanged, isSettled()]).toEqual([true, false]);
    cluster.runUntil(isSettled);
  });

  it('ignores a final line break of the configuration, but stores a new comment', () => {
    const cluster = Scene.started();
    const apply = (more: string) =>
      isUnchanged(cluster, { type: 'configure', document: document('', 2) + more, origin: 'file' });
    expect(['', '\n', '# note\n', '# note\n'].map(apply)).toEqual([true, true, false, true]);
  });
});
