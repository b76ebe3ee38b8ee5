/** Tests that a manager does not wait for a message of its own that is invalid or too large. */
import type { MessageBody } from '@nyx/crm/core';
import { MESSAGE_BYTES_MAX } from '@nyx/membership/client';
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const UNSENT = 'NYX_CLUSTER_MESSAGE_UNSENT';
const MAIL = '  mail: { agent: "ocf:heartbeat:Dummy" }\n';

const invalid = (body: MessageBody) => ({ type: body.type });
const tooLarge = (body: MessageBody) => ({ ...body, padding: ' '.repeat(MESSAGE_BYTES_MAX) });

/** Damages the selected messages of every manager until `isActive` is cleared. */
function damaging(isSelected: (body: MessageBody) => boolean, damage: (body: MessageBody) => object = invalid) {
  const scene = Scene.started({ document: document(MAIL) });
  const fault = { isActive: true, count: 0 };
  const apply = (body: MessageBody): MessageBody => {
    if (!fault.isActive || !isSelected(body)) return body;
    fault.count += 1;
    return damage(body) as MessageBody;
  };
  for (const { manager } of scene.cluster.hosts) if (manager) manager.damage = apply;
  return { scene, fault };
}

describe('a dispatch', () => {
  it('that is too large is delivered in parts, without a warning', () => {
    const { scene, fault } = damaging((body) => body.type === 'dispatch' && body.operations.length > 3, tooLarge);
    scene.ask('node-2', { type: 'cleanup', resource: null, node: null });
    scene.settle();
    expect(fault.count).toBeGreaterThan(2);
    expect(scene.core('node-2').state.instances.filter(({ state }) => state === 'unknown')).toEqual([]);
    expect(scene.warnings('node-1')).toEqual([]);
  });

  it('with an invalid operation is reported on every node and retried slowly, and the other operations run', () => {
    const { scene, fault } = damaging(
      (body) => body.type === 'dispatch' && body.operations.some(({ resource }) => resource === 'mail'),
    );
    scene.ask('node-2', { type: 'stop', resource: 'mail' });
    scene.ask('node-2', { type: 'move', resource: 'service', node: 'node-2' });
    scene.runUntil(() => scene.placeOf('web') === 'node-2');
    for (const node of ['node-1', 'node-2']) expect(scene.warnings(node)).toContain(UNSENT);
    fault.count = 0;
    scene.runFor(10_000);
    expect(fault.count).toBeLessThan(30);
    fault.isActive = false;
    scene.runUntil(() => scene.placeOf('mail') === null);
    scene.runFor(60_000);
    expect(scene.warnings('node-2')).not.toContain(UNSENT);
  });

  it('whose announcement is invalid is reported, and delays no step of a move', () => {
    const { scene } = damaging((body) => body.type === 'dispatch' && body.announce !== null);
    scene.ask('node-2', { type: 'move', resource: 'service', node: 'node-2' });
    scene.runUntil(() => scene.placeOf('web') === 'node-2', 1000, 'the move, without the pause before a retry');
    scene.settle();
    expect(scene.warnings('node-2')).toContain(UNSENT);
  });
});

describe('the DC decides again after an invalid', () => {
  it('shutdown', () => {
    const { scene, fault } = damaging((body) => body.type === 'dispatch' && body.shutdowns.length > 0);
    scene.ask('node-2', { type: 'leave', stopServices: false });
    scene.runUntil(() => fault.count > 0);
    fault.isActive = false;
    scene.runUntil(() => scene.host('node-2').hasLeft);
  });

  it.each(['fencing', 'dispatch', 'settled', 'incidents'])('%s message in a failover', (type) => {
    const { scene, fault } = damaging((body) => body.type === type);
    expect(scene.placeOf('mail')).toBe('node-2');
    scene.kill('node-2');
    scene.runUntil(() => fault.count > 1);
    fault.isActive = false;
    scene.runUntil(() => scene.placeOf('mail') === 'node-1' && scene.alerts.length > 0);
    scene.settle();
  });
});

it('a command that cannot be sent is refused', () => {
  const { scene } = damaging((body) => body.type === 'command', tooLarge);
  expect(scene.ask('node-1', { type: 'stop', resource: 'mail' }).refusal?.code).toBe(UNSENT);
});

it('an attribute write that cannot be sent is refused', () => {
  const { scene } = damaging(() => false);
  const changes = [{ scope: 'transient', owner: 'node-1', name: 'pingd', value: '1', delayMs: 0.5 }] as const;
  const refusals: unknown[] = [];
  scene.cluster.addChecker({
    ...{ property: 'no property: this checker only records', evaluations: 0 },
    onStep: (_host, _input, effects) => refusals.push(...effects.attributesWritten.map(({ refusal }) => refusal?.code)),
  });
  scene.host('node-1').manager?.take({ type: 'write-attributes', writeId: 'write', changes });
  expect(refusals).toEqual([UNSENT]);
});
