/** Tests how long a node of a two-node cluster delays fencing to let its peer win the fence race. */
import { describe, expect, it } from 'vitest';
import { Scene } from './scene.ts';

describe('the node that does not run the service', () => {
  it('delays its takeover only if the peer still has power', () => {
    const took = (end: (cluster: Scene) => void): number => {
      const cluster = Scene.started();
      const beganMs = cluster.nowMs;
      end(cluster);
      cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 20_000, 'the service on node-2');
      return cluster.nowMs - beganMs;
    };
    const dead = took((cluster) => cluster.kill('node-1'));
    const silent = took((cluster) => cluster.restartRing('node-1', 60_000));
    expect(silent - dead).toBeGreaterThan(1500);
  });
});
