/** Tests that work on one resource is not taken for the cause, or the progress, of an unrelated one. */
import { expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const DUMMY = 'agent: ocf:heartbeat:Dummy';

const started = (text: string, options: SceneOptions = {}): Scene => {
  const scene = new Scene({ ...options, document: document().replace(/^resources:[\s\S]*/m, `resources:\n${text}\n`) });
  scene.boot();
  scene.settle();
  return scene;
};

it('a blocked service is not called starting while another one restarts', () => {
  const scene = started(`  web: { ${DUMMY} }\n  low: { ${DUMMY} }
constraints: [{ locate: low, avoid: node-1, score: must }, { locate: low, avoid: node-2, score: must }]`);
  scene.ask('node-1', { type: 'restart', resource: 'web' });
  expect(scene.core('node-1').state.settled).toBe(false);
  expect(scene.core('node-1').status().verdict.headline).toContain('low is down');
});

it.each([
  { situation: 'alone', failing: null },
  { situation: 'after an unrelated failure', failing: 'backup' },
])('a failback that has waited is logged with its own cause: $situation', ({ failing }) => {
  let isReturning = false;
  const scene = started(
    `  cache: { clone: {}, primitive: { ${DUMMY} } }\n  web: { ${DUMMY} }\n  backup: { ${DUMMY} }
constraints:
  - { colocate: web, with: cache }
  - { locate: web, prefer: node-1, score: must }
  - { locate: backup, avoid: node-2, score: must }`,
    {
      agent: ({ kind, resource }) => {
        if (!isReturning || kind !== 'start') return null;
        return { durationMs: 2000, ...(resource === failing && { exitCode: 1, takesEffect: false }) };
      },
    },
  );
  scene.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: true });
  scene.settle();
  isReturning = true;
  scene.ask('node-1', { type: 'unstandby', nodes: 'all' });
  scene.runUntil(() => scene.placeOf('web') === 'node-1');
  scene.runFor(3000);
  expect(scene.causeOfMove('web')).toBe('standby-ended');
});

it('a member of a group is called stopped only after its stop has ended', () => {
  const scene = started(`  app: { group: { worker: { ${DUMMY} }, front: { ${DUMMY} } } }`, {
    agent: ({ kind }) => (kind === 'stop' ? { durationMs: 5000 } : null),
  });
  const headline = () => scene.core('node-1').status().verdict.headline;
  scene.ask('node-1', { type: 'stop', resource: 'front' });
  scene.runFor(1000);
  expect(headline()).toContain('front has not stopped yet.');
  scene.settle();
  expect(headline()).toContain('front is stopped.');
});
