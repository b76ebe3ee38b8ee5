/** Tests that an advised cleanup does no more than its text says. */
import { expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const cleanupsIn = (cluster: Scene) =>
  cluster
    .core('node-2')
    .status()
    .verdict.problems.flatMap(({ nextStep }) => (nextStep?.action?.type === 'cleanup' ? nextStep : []));

it('the advised cleanup of a blocked stop warns that the waiting stops follow', () => {
  const cluster = Scene.started({
    document: document().replace(/fencing:(\n {2}.*)+/, 'fencing: unfenced'),
    agent: ({ resource, operation }) =>
      resource === 'web' && operation === 'stop' ? { exitCode: 1, takesEffect: false } : null,
  });
  cluster.ask('node-2', { type: 'standby', nodes: ['node-1'], stopServices: true });
  cluster.runFor(12_000);
  expect(cleanupsIn(cluster)).not.toEqual([]);
  for (const { text } of cleanupsIn(cluster)) expect(text).toContain('which can interrupt a service');
});

it('the advised cleanup of a failure lifts no ban on another node', () => {
  const cluster = Scene.started();
  cluster.write('node-2', { scope: 'ban', owner: 'node-2', name: 'web', value: 'true', delayMs: null });
  cluster.crash('web');
  cluster.runFor(12_000);
  expect(
    cleanupsIn(cluster)
      .map(({ action }) => action?.node)
      .toSorted(),
  ).toEqual(['node-1', 'node-2']);
});

it.each([
  [5000, true],
  [1, false],
])('with a colocation of %d, the advice to lift a ban warns of a move: %s', (score, warns) => {
  const cluster = Scene.started({
    document: document(`  mail: { agent: ocf:heartbeat:Dummy }
constraints: [{ colocate: service, with: mail, score: ${score} }]
defaults: { stickiness: 100 }
`),
  });
  cluster.write('node-2', { scope: 'ban', owner: 'node-2', name: 'mail', value: 'true', delayMs: null });
  cluster.runFor(5000);
  expect(cleanupsIn(cluster).map(({ text }) => text.includes('can move a service'))).toEqual([warns]);
});
