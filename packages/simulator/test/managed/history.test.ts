/** Tests that many changes neither displace the cluster's history nor make an absent node look diverged. */
import { documentRevisions } from '@nyx/crm/core';
import { expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const user = { name: 'vera', scope: 'read', passwordDigest: '', sessionSecret: 'a'.repeat(43) } as const;
/** More than the lineage keeps. */
const CHANGES = 300;

function signOutOften(cluster: Scene, node: string): void {
  const version = () => cluster.core(node).configurationDocument().version;
  for (let index = 0; index < CHANGES; index++) {
    const before = version();
    cluster.host(node).manager?.take({
      type: 'submit',
      commandId: `${node}-${index}`,
      command: { type: 'end-sessions', name: user.name, sessionSecret: String(index).padEnd(43, 'b') },
      requester: { by: user.name, reason: '', isSelfService: true },
    });
    cluster.runUntil(() => version() > before, 5000, 'a sign-out');
  }
}

it("a user's own changes leave the history as it is, and a node that missed them all is only behind", () => {
  const cluster = Scene.started();
  cluster.ask('node-1', { type: 'put-user', user, replaces: null });
  cluster.kill('node-2');
  cluster.runFor(10_000);
  cluster.settle();
  const history = ({ state } = cluster.core('node-1')) =>
    structuredClone([state.journal, ...documentRevisions(state.committed)]);
  const before = history();
  signOutOften(cluster, 'node-1');
  expect(history()).toEqual(before);
  expect(cluster.core('node-1').state.committed.lineage.length).toBeLessThan(CHANGES);
  cluster.boot('node-2');
  cluster.settle();
  expect(cluster.core('node-2').state.committed.users).toEqual(cluster.core('node-1').state.committed.users);
  expect(cluster.diverged).toEqual([]);
});

it.each(['node-1', 'node-2'])('a real divergence is saved after any number of changes on %s', (busy) => {
  const cluster = Scene.started({ deviceWorks: () => false, isUnjudged: true });
  cluster.ask('node-1', { type: 'put-user', user, replaces: null });
  cluster.cut('node-1');
  cluster.runFor(3000);
  for (const [node, peer] of [
    [1, 2],
    [2, 1],
  ]) {
    cluster.ask(`node-${node}`, { type: 'recover', confirm: [`node-${peer}`] });
    cluster.ask(`node-${node}`, {
      type: 'configure',
      document: document(`defaults: { stickiness: ${node} }\n`),
      origin: 'a',
    });
  }
  signOutOften(cluster, busy);
  cluster.heal();
  cluster.runUntil(() => cluster.diverged.length > 0, 30_000, 'a second history');
  cluster.settle();
  expect(cluster.warnings(busy)).toContain('NYX_CLUSTER_DIVERGED');
});
