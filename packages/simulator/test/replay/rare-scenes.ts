/** Scripted runs with the messages and commands that random clusters seldom or never send. */
import type { ClusterCommand } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import { replacementCommands } from '../../src/managed/scenario/replacements.ts';
import { SimulatedClients } from '../../src/managed/world/clients.ts';
import { DATA } from '../../src/managed/world/documents.ts';
import { replaceHost } from '../../src/managed/world/replaced-host.ts';
import { SeededRandom } from '../../src/world/seeded-random.ts';
import { document, GROUP } from '../managed/documents.ts';
import type { Scene, SceneOptions } from '../managed/scene.ts';

const marker = (letter: string): string => letter.repeat(43);
const GRANT = { created: '2026-01-01T00:00:00.000Z', parent: null, user: 'ada', expires: '2027-01-01T00:00:00.000Z' };

const ACCESS_COMMANDS: readonly ClusterCommand[] = [
  {
    type: 'put-user',
    user: { name: 'ada', role: 'administrator', passwordDigest: '', sessionSecret: marker('a') },
    replaces: null,
  },
  {
    type: 'create-token',
    token: { ...GRANT, sha256: '1'.repeat(64), name: 'backup', role: 'viewer' },
    sessionSecret: marker('a'),
    createsOwner: false,
  },
  {
    type: 'create-invitation',
    invitation: { ...GRANT, sha256: '2'.repeat(64), id: 'third', isOwned: true, keyId: 'key', node: null },
    sessionSecret: marker('a'),
  },
  { type: 'use-invitation', id: 'third', node: 'node-3' },
  { type: 'withdraw-invitation', id: 'third' },
  { type: 'revoke-token', name: 'backup' },
  { type: 'end-sessions', name: 'ada', sessionSecret: marker('b') },
  { type: 'set-role', name: 'ada', role: 'viewer', sessionSecret: marker('c') },
  { type: 'remove-user', name: 'ada' },
];

function accept(scene: Scene, node: string, command: ClusterCommand): void {
  const { refusal } = scene.ask(node, command);
  assert(refusal === undefined, `${command.type} is refused: ${refusal?.message}`);
}

const configure = (extra: string): ClusterCommand => ({ type: 'configure', document: document(extra), origin: 'file' });

export const RARE_SCENES: Readonly<Record<string, { options: SceneOptions; play(scene: Scene): void }>> = {
  replacement: {
    options: {},
    play(scene) {
      scene.lose('node-2');
      for (const command of replacementCommands('new-host', 'node-2')) accept(scene, 'node-1', command);
      replaceHost(scene.cluster, scene.host('node-2'), new SeededRandom('new host'));
      scene.boot('node-2');
      scene.settle();
    },
  },
  'a hung service': {
    options: { document: document('', 2, { hasClientProbe: true }) },
    play(scene) {
      const clients = new SimulatedClients(scene.cluster);
      clients.hung.add(scene.host('node-1'));
      scene.runFor(20_000);
      clients.hung.clear();
      scene.runFor(15_000);
    },
  },
  'an unfit node': {
    options: { document: document('', 2, { hasClientProbe: true }) },
    play(scene) {
      const clients = new SimulatedClients(scene.cluster);
      scene.host('node-1').unlaunchable.add('all');
      scene.crash('web');
      scene.runUntil(() => clients.server !== undefined);
    },
  },
  retries: {
    options: { document: document('defaults: { migration-threshold: 1 }\n') },
    play(scene) {
      for (let crashes = 0; crashes < 3; crashes++) {
        scene.crash('web');
        scene.runUntil(() => scene.placeOf('web') !== null);
        scene.settle();
      }
      scene.runUntil(() => scene.core('node-1').state.retries.length === 0);
    },
  },
  administration: {
    options: {},
    play(scene) {
      for (const command of ACCESS_COMMANDS) accept(scene, 'node-1', command);
      scene.host('node-2').missingSecrets.add('team');
      scene.ask(
        'node-1',
        configure('  chat: { agent: "ocf:heartbeat:Dummy", parameters: { hook: { secret: team } } }\n'),
      );
      scene.write('node-1', { scope: 'transient', owner: 'node-1', name: 'reach', value: '1', delayMs: 1000 });
      scene.runFor(2000);
    },
  },
  'promotion claims': {
    options: { document: document('', 2, { resources: [DATA, ...GROUP], volume: { promotesConsistent: false } }) },
    play(scene) {
      accept(scene, 'node-1', { type: 'claim-promotion', resource: DATA, node: 'node-1' });
      accept(scene, 'node-1', { type: 'release-promotion', resource: DATA });
      scene.cluster.cutPower(scene.cluster.host('node-2'), 'test action');
      scene.runFor(30_000);
      accept(scene, 'node-1', { type: 'use-local-data', resources: [DATA], confirm: ['node-2'] });
    },
  },
  'measured fence device': {
    options: {},
    play(scene) {
      accept(scene, 'node-1', { type: 'standby', nodes: ['node-2'], stopServices: false });
      scene.settle();
      accept(scene, 'node-1', { type: 'measure-fencing', node: 'node-2', device: 'power-2' });
      scene.runFor(10_000);
    },
  },
  'requested fencing': {
    options: {},
    play(scene) {
      scene.runUntil(() => scene.core('node-2').state.takeoverGaps !== null);
      accept(scene, 'node-2', { type: 'test-failover', node: 'node-1' });
      scene.runFor(20_000);
      accept(scene, 'node-2', {
        type: 'report-failover-test',
        node: 'node-1',
        downtimeMs: 9,
        slowest: { kind: 'start', subject: 'web', durationMs: 2100 },
        rejoined: true,
      });
      accept(scene, 'node-2', { type: 'fence', node: 'node-1', confirm: 'node-1' });
      scene.runFor(5000);
      accept(scene, 'node-2', { type: 'power-on', node: 'node-1' });
      scene.runFor(1000);
    },
  },
  'an untrue device and a missing manager': {
    options: { deviceSays: (target) => (target === 'node-1' ? 'off' : null), isUnjudged: true },
    play(scene) {
      scene.runFor(80_000);
      const test = { device: 'power-2', failedFor: ['node-2'], onFor: [], reason: 'there is no such plug' };
      scene.host('node-1').manager?.take({ type: 'device-tested', ...test });
      scene.runFor(100);
      scene.restartManager('node-1', 100_000);
      scene.runFor(60_000);
    },
  },
  'an interrupted shutdown that fails': {
    options: {
      agent: ({ kind }) => (kind === 'stop' ? { exitCode: 1, takesEffect: false } : null),
      deviceWorks: () => false,
    },
    play(scene) {
      accept(scene, 'node-1', { type: 'leave', stopServices: true });
      scene.restartManager('node-1');
      scene.runUntil(() => scene.host('node-1').hasExitedUncleanly);
    },
  },
  'two histories': {
    options: { deviceWorks: () => false, isUnjudged: true },
    play(scene) {
      scene.cut('node-1');
      scene.runFor(3000);
      accept(scene, 'node-1', { type: 'recover', confirm: ['node-2'] });
      accept(scene, 'node-2', { type: 'recover', confirm: ['node-1'] });
      accept(scene, 'node-1', configure('defaults: { stickiness: 7 }\n'));
      accept(scene, 'node-2', configure('defaults: { stickiness: 8 }\n'));
      scene.heal();
      scene.runUntil(() => scene.diverged.length > 0);
      scene.settle();
    },
  },
};
