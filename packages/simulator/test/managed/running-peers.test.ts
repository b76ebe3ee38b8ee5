/** Tests the advice for an absent node whose datagrams arrive, or whose kernel answers, on the real link layer. */
import { expect, it } from 'vitest';
import type { Scene } from './scene.ts';
import { LINKS, pollLinks, timedScene } from './timed-scene.ts';

const HEARD = /nyxd runs on node-1, but does not receive.*UDP port 290 and 291 in the firewall of node-1/;
const BOTH_CAUSES = /If nyxd does not run there.*systemctl start nyxd.*a firewall.*UDP port 290 and 291/;

function deafen(scene: Scene): void {
  for (const link of LINKS) scene.cluster.ring.network.cut(scene.host('node-2').id, scene.host('node-1').id, link);
}

const answerFromKernel = (scene: Scene, on: string, peers: readonly string[]): void =>
  scene.host(on).manager?.take({ type: 'kernels-answering', peers });

function expectAdvice(scene: Scene, on: string, advice: RegExp): void {
  const status = scene.core(on).status();
  expect(status.verdict.problems[0]?.nextStep?.text).toMatch(advice);
  expect(JSON.stringify([status.verdict, status.services, status.nodes])).not.toMatch(/nyxctl recover|"recover"/);
}

it('a firewall that keeps a starting node out is named on both hosts', () => {
  const scene = timedScene('default');
  pollLinks(scene);
  scene.cluster.stopDaemon(scene.host('node-2'));
  scene.runUntil(() => !scene.host('node-2').ring.isUp);
  deafen(scene);
  scene.cluster.startRing(scene.host('node-2'));
  scene.runFor(10_000);
  answerFromKernel(scene, 'node-1', ['node-2']);
  expectAdvice(scene, 'node-2', HEARD);
  expectAdvice(scene, 'node-1', BOTH_CAUSES);
});

it('a blocked failover from a node that is heard names its firewall, and then the fence device', () => {
  let deviceWorks = true;
  const scene = timedScene('default', { deviceWorks: () => deviceWorks });
  pollLinks(scene);
  deviceWorks = false;
  deafen(scene);
  scene.runFor(20_000);
  expectAdvice(scene, 'node-2', new RegExp(`${HEARD.source}.*nyxctl fence-device test power-1`));
});

it('a node that has left resources running gets no recovery while its kernel answers', () => {
  const scene = timedScene('default');
  pollLinks(scene);
  scene.ask('node-1', { type: 'maintenance', begins: true, nodes: [], resources: [] });
  scene.cluster.stopDaemon(scene.host('node-1'));
  scene.runUntil(() => !scene.host('node-1').ring.isUp);
  scene.ask('node-2', { type: 'maintenance', begins: false, nodes: [], resources: [] });
  scene.runFor(5000);
  answerFromKernel(scene, 'node-2', ['node-1']);
  expectAdvice(scene, 'node-2', BOTH_CAUSES);
});

it('a waiting node advises a recovery again when the signs of life have ended', () => {
  const scene = timedScene('default');
  pollLinks(scene);
  scene.kill('node-1', 'node-2');
  deafen(scene);
  scene.boot();
  scene.runFor(10_000);
  expectAdvice(scene, 'node-2', HEARD);
  scene.kill('node-1');
  scene.runFor(3000);
  expect(scene.core('node-2').status().verdict.problems[0]?.nextStep?.action?.type).toBe('recover');
});
