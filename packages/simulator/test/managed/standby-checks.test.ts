/** Tests what a failed check of the standby changes: the status, and nothing else. */
import { expect, it } from 'vitest';
import { Scene } from './scene.ts';

it('a failed check makes the takeover uncertain, but neither moves nor prevents anything', () => {
  const scene = Scene.started();
  scene.runFor(3000);
  const status = () => scene.core('node-1').status();
  const [service] = status().services;
  expect(service).toMatchObject({ nodes: ['node-1'], takeoverNode: 'node-2' });
  const operations = [...scene.log];
  const subject = service?.resources.at(-1) ?? '';
  const problem = { code: 'NYX_HOST_CHECK_FAILED', message: 'no key', remedy: 'Copy it.', nodes: ['node-2'], subject };
  scene.host('node-2').manager?.take({ type: 'problems', source: 'checks', problems: [problem] });
  scene.runFor(3000);
  expect(status().services[0]).toMatchObject({ state: 'degraded', takeoverNode: null });
  expect(status().verdict.takeover).toBe(`The failover of ${service?.id} is uncertain: a check has failed on node-2.`);
  expect(scene.log).toEqual(operations);
  scene.kill('node-1');
  scene.runUntil(() => scene.placeOf(subject) === 'node-2');
  scene.expectService('node-2');
});
