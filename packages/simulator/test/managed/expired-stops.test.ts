/** Tests that a resource that is blocked by a failed stop recovers when the failure expires or is cleaned up. */
import { expect, it } from 'vitest';
import { type DocumentTerms, documentOf } from '../../src/managed/world/documents.ts';
import { GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const TERMS: DocumentTerms = {
  nodes: [1, 2],
  resources: GROUP,
  stickiness: 0,
  variants: {},
  unmanaged: [],
  failureTimeout: '30s',
  fencing: 'devices',
  fenceAction: 'off',
};

/** The failure timeout plus a margin, in virtual time. A longer wait would let an unrelated plan retry the stop. */
const RETRY_MS = 32_000;

function failingFirstStop(id: string, takesEffect: boolean): NonNullable<SceneOptions['agent']> {
  let stops = 0;
  return ({ resource, operation }) =>
    resource === id && operation === 'stop' && ++stops === 1 ? { exitCode: 1, takesEffect } : null;
}

/** Returns a cluster in which node-1 is not fenced for a failed stop, because its peer is in standby. */
function withoutSuccessor(options: SceneOptions): Scene {
  const cluster = Scene.started(options);
  cluster.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: true });
  cluster.settle();
  return cluster;
}

it('does not treat a resource as running when its failed stop expires', () => {
  const cluster = withoutSuccessor({ document: documentOf(TERMS), agent: failingFirstStop('disk', true) });
  cluster.crash('disk');
  cluster.runUntil(() => cluster.warnings('node-1').includes('NYX_CLUSTER_STOP_BLOCKED'));
  cluster.runUntil(() => cluster.placeOf('web') !== null);
  cluster.expectService('node-1');
});

it.each([
  ['the failure timeout', '30s'],
  ['a cleanup', 'never'],
] as const)('retries the failed stop of a removed resource after %s', (_, failureTimeout) => {
  const terms = { ...TERMS, failureTimeout };
  const document = documentOf({ ...terms, resources: [...GROUP, 'backup'] });
  let agent: SceneOptions['agent'];
  const cluster = withoutSuccessor({ document, agent: (...run) => agent?.(...run) ?? null });
  agent = failingFirstStop('backup', false);
  cluster.ask('node-1', { type: 'stop', resource: 'backup' });
  cluster.settle();
  // The removal causes another stop, which fails too.
  agent = failingFirstStop('backup', false);
  cluster.ask('node-1', { type: 'configure', document: documentOf(terms), origin: 'new.yaml' });
  cluster.settle();
  expect(cluster.log.filter((line) => line === 'stop backup node-1')).toHaveLength(2);
  expect(cluster.placeOf('backup')).toBe('node-1');
  if (failureTimeout === 'never') cluster.ask('node-1', { type: 'cleanup', resource: null, node: null });
  cluster.runUntil(() => cluster.placeOf('backup') === null, RETRY_MS);
  expect(cluster.fenced).toEqual([]);
});

it('retries a failed stop on a fabric-fenced node after the failure timeout', () => {
  const document = documentOf({ ...TERMS, nodes: [1, 2, 3], fencing: 'disk' });
  const cluster = Scene.started({ nodeCount: 3, document, agent: failingFirstStop('web', false) });
  cluster.expectService('node-1');
  cluster.restartManager('node-1', 20_000);
  cluster.cut('node-1');
  cluster.runUntil(() => cluster.fenced.length > 0);
  cluster.heal();
  cluster.runUntil(() => cluster.log.includes('stop web node-1'));
  cluster.runUntil(() => cluster.log.filter((line) => line === 'unfenced node-1').length === 2, RETRY_MS);
  expect(cluster.log.filter((line) => line === 'stop web node-1')).toHaveLength(2);
});
